/** Timeouts, retries and circuit breakers, configured by Resiliency manifests. */
@NullMarked
package dev.inlay.internal.resiliency;

import org.jspecify.annotations.NullMarked;
