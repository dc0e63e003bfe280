package dev.inlay.component.middleware.internal;

import dev.inlay.time.TimeSource;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A token bucket for each name. Full buckets are removed, so the memory depends on the number of recent requests only.
 * Thread-safe.
 */
final class TokenBuckets {

    private static final int CLEANUP_SIZE = 1_000;
    private static final double NANOS = 1e9;

    private final double perSecond;
    private final int capacity;
    private final TimeSource time;
    private final ConcurrentMap<String, Bucket> buckets = new ConcurrentHashMap<>();
    private final AtomicLong cleared;

    /**
     * A bucket after a request.
     *
     * @param tokens the remaining tokens
     * @param at the time of the request
     * @param accepted whether there was a token for it
     */
    record Bucket(double tokens, long at, boolean accepted) {}

    TokenBuckets(double perSecond, TimeSource time) {
        this.perSecond = perSecond;
        this.capacity = (int) Math.max(1, Math.floor(perSecond));
        this.time = time;
        this.cleared = new AtomicLong(time.nanoTime());
    }

    /** Takes a token if there is one. */
    Bucket take(String name) {
        long now = time.nanoTime();
        removeFull(now);
        Bucket after = buckets.compute(name, (key, before) -> after(before, now));
        return after;
    }

    private Bucket after(@Nullable Bucket before, long now) {
        double tokens = before == null ? capacity : filled(before, now);
        return tokens >= 1 ? new Bucket(tokens - 1, now, true) : new Bucket(tokens, now, false);
    }

    private double filled(Bucket bucket, long now) {
        return Math.min(capacity, bucket.tokens() + Math.max(0, now - bucket.at()) / NANOS * perSecond);
    }

    private void removeFull(long now) {
        long last = cleared.get();
        boolean mayHaveFilled = now - last > capacity / perSecond * NANOS;
        if (mayHaveFilled && buckets.size() >= CLEANUP_SIZE && cleared.compareAndSet(last, now)) {
            buckets.values().removeIf(bucket -> filled(bucket, now) >= capacity);
        }
    }

    /** The number of buckets. */
    int size() {
        return buckets.size();
    }
}
