/** Failures of brokers that say whether they are retryable. No API. */
@NullMarked
package dev.inlay.internal.failure;

import org.jspecify.annotations.NullMarked;
