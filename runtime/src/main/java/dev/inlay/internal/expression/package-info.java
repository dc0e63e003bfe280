/** Conditions that users write in manifests. */
@NullMarked
package dev.inlay.internal.expression;

import org.jspecify.annotations.NullMarked;
