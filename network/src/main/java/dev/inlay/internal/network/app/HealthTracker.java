package dev.inlay.internal.network.app;

/**
 * Derives the health of an application from the results of its health checks. It is healthy after the first success,
 * and unhealthy after {@code threshold} failures in a row. Initially it is unhealthy. Not thread-safe.
 */
final class HealthTracker {

    private final int threshold;
    private boolean healthy;
    private int failures;

    HealthTracker(int threshold) {
        this.threshold = threshold;
    }

    boolean isHealthy() {
        return healthy;
    }

    /** Records one result; returns whether {@link #isHealthy()} has changed. */
    boolean record(boolean success) {
        boolean before = healthy;
        failures = success ? 0 : Math.min(failures + 1, threshold);
        healthy = success || (healthy && failures < threshold);
        return healthy != before;
    }
}
