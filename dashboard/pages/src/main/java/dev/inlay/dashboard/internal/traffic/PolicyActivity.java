package dev.inlay.dashboard.internal.traffic;

/**
 * What the resiliency policies of an instance did in the last minute.
 *
 * @param target what was called, as {@code app_orders}
 * @param breaker the state of the circuit breaker, as {@code half-open}; empty if there is none
 * @param retries how many operations were tried again
 * @param timeouts how many attempts took too long
 */
public record PolicyActivity(String target, String breaker, long retries, long timeouts) {}
