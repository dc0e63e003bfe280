/**
 * Comparison with Dapr's own sidecar: {@link dev.inlay.testkit.internal.daprd.Daprd} runs it.
 */
@NullMarked
package dev.inlay.testkit.internal.daprd;

import org.jspecify.annotations.NullMarked;
