package dev.inlay.internal.concurrent;

import dev.inlay.time.TimeSource;
import java.time.Duration;

/** One permit in an interval, as for a warning whose cause concerns many calls. The first one is due at once. Thread-safe. */
public final class RateLimit {

    private final Duration interval;
    private final TimeSource time;

    /** Guarded by this. */
    private long lastNanos;

    public RateLimit(Duration interval, TimeSource time) {
        this.interval = interval;
        this.time = time;
        this.lastNanos = time.nanoTime() - interval.toNanos();
    }

    /** Whether the interval has passed since this last returned true. */
    public synchronized boolean tryAcquire() {
        boolean isDue = time.since(lastNanos).compareTo(interval) >= 0;
        if (isDue) {
            lastNanos = time.nanoTime();
        }
        return isDue;
    }
}
