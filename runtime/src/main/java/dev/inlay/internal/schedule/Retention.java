package dev.inlay.internal.schedule;

import java.time.Duration;

/**
 * How many failed triggers are kept. Past a limit, the oldest are discarded.
 *
 * @param bytes the sum of their sizes, with their data
 */
public record Retention(int count, long bytes) {

    /** Unless the application sets a retention. */
    public static final Duration MAX_AGE = Duration.ofDays(7);

    public static final Retention PER_METHOD = new Retention(10_000, 64 << 20);
}
