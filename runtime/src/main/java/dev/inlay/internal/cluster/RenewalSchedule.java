package dev.inlay.internal.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Computes when a member renews its lease next: at a steady interval, and more often while the member list is changing. Times are in
 * nanoseconds. Not thread-safe.
 */
final class RenewalSchedule {

    private static final int RENEWALS_PER_LEASE = 5;

    /** A renewal is also how a member learns of a change, and calls of a moved actor are retried only for some seconds. */
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

    /** Fast polling slows down with each member, so that the cluster's statements per second do not grow. */
    private static final Duration FAST_INTERVAL_PER_MEMBER = Duration.ofMillis(10);

    private static final Duration MIN_INTERVAL = Duration.ofMillis(50);

    /** A busy actor can keep a change unsettled for any time. */
    private static final Duration MAX_FAST_POLLING = Duration.ofSeconds(10);

    private final Duration interval;
    private long lastRound;
    private long lastChange;

    RenewalSchedule(Duration lease) {
        this.interval = Collections.min(List.of(lease.dividedBy(RENEWALS_PER_LEASE), MAX_INTERVAL));
    }

    /** The steady interval. */
    Duration interval() {
        return interval;
    }

    void roundStarted(long now) {
        lastRound = now;
    }

    void listChanged(long now) {
        lastChange = now;
    }

    /** Whether it is worth polling fast for the acknowledgements of the last change. */
    boolean isChangeRecent(long now) {
        return now - lastChange < MAX_FAST_POLLING.toNanos();
    }

    long nextRound(boolean isFast, int members) {
        long fast = Math.max(MIN_INTERVAL.toNanos(), FAST_INTERVAL_PER_MEMBER.toNanos() * members);
        return lastRound + (isFast ? Math.min(fast, interval.toNanos()) : interval.toNanos());
    }
}
