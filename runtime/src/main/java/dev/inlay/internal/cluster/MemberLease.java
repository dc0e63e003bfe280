package dev.inlay.internal.cluster;

import dev.inlay.time.TimeSource;
import java.time.Duration;

/**
 * The lease of this instance in the member list. It counts from the moment when its renewal was sent, so it expires here before it does in
 * the database. Times are in nanoseconds. Only {@link #isValid} and {@link #end} are thread-safe.
 */
final class MemberLease {

    private final Duration duration;
    private final TimeSource time;
    private volatile long end;
    private long evictsFrom;

    /** Starts as expired. */
    MemberLease(Duration duration, TimeSource time) {
        this.duration = duration;
        this.time = time;
        this.end = time.nanoTime();
        this.evictsFrom = end;
    }

    Duration duration() {
        return duration;
    }

    long end() {
        return end;
    }

    boolean isValid() {
        return time.nanoTime() - end < 0;
    }

    /** Records a renewal that was sent at this time. Returns false if the lease had expired before. */
    boolean extend(long sent) {
        long previous = end;
        end = sent + duration.toNanos();
        // In this order: whoever has found the lease expired waits for a change.
        return time.nanoTime() - previous < 0;
    }

    /** After an outage all leases have expired, and the other members need time to renew theirs. */
    void postponeEvictions() {
        evictsFrom = time.nanoTime() + duration.toNanos();
    }

    /** Whether the members may be evicted that a renewal from this time has found expired. */
    boolean mayEvict(long sent) {
        return sent - evictsFrom >= 0;
    }
}
