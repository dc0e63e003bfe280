/** Failures of brokers that say whether they are retryable, the wording of errors for applications, and stored stack traces. */
@NullMarked
package dev.inlay.internal.failure;

import org.jspecify.annotations.NullMarked;
