package dev.inlay.internal.job.control;

import java.time.Duration;

/**
 * How much of the history of each method is kept.
 *
 * @param maxBytes half of them are for failures, which successes therefore never evict
 */
public record HistoryLimits(Duration maxAge, long maxBytes) {

    private static final long MAX_BYTES = 64 << 20;
    private static final Duration MAX_AGE = Duration.ofDays(3650);

    public static final HistoryLimits DEFAULT = new HistoryLimits(Duration.ofDays(7), 2 << 20);

    public HistoryLimits {
        if (maxAge.isNegative() || maxAge.compareTo(MAX_AGE) > 0) {
            throw new IllegalArgumentException("inlay.jobs.history.max-age is " + maxAge + " (expected: 0 to 3650d)");
        }
        if (maxBytes < 0 || maxBytes > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "inlay.jobs.history.max-size is " + maxBytes + " bytes (expected: 0 to 64MB)");
        }
    }
}
