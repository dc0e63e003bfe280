package dev.inlay.spring.internal.outbox;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * The events that a component did not accept lately. They are tried again after pauses that grow. One that fails while others
 * are accepted is rejected in the end; while none is accepted, the broker is the problem. Thread-safe.
 */
final class FailedEvents {

    /** After about a minute. */
    static final int MAX_FAILURES = 15;

    /** Limits the memory for a long outage. */
    private static final int MAX_SIZE = 100_000;

    private static final long FIRST_PAUSE = Duration.ofMillis(100).toNanos();
    private static final long MAX_PAUSE = Duration.ofSeconds(5).toNanos();

    /**
     * The failures of an event.
     *
     * @param failures the failures while the component accepted others
     * @param acceptedBefore what the component had accepted at the last attempt
     * @param pause the time until the next attempt
     */
    private record Failure(String key, int failures, long acceptedBefore, long pause, long retryAt) {}

    private final TimeSource time;
    private final Map<Long, Failure> failures = new ConcurrentHashMap<>();
    private final AtomicLong accepted = new AtomicLong();

    FailedEvents(TimeSource time) {
        this.time = time;
    }

    void accepted(StoredEvent event) {
        accepted.incrementAndGet();
        failures.remove(event.id());
    }

    /** Returns whether the event is to be rejected; then it is forgotten. */
    boolean failed(StoredEvent event) {
        Failure last = failures.get(event.id());
        long before = accepted.get();
        int count = last != null && before > last.acceptedBefore()
                ? last.failures() + 1
                : last == null ? 0 : last.failures();
        if (count >= MAX_FAILURES) {
            failures.remove(event.id());
            return true;
        }
        long pause = last == null ? FIRST_PAUSE : Math.min(MAX_PAUSE, last.pause() * 2);
        if (last == null && failures.size() >= MAX_SIZE) {
            failures.clear();
        }
        failures.put(event.id(), new Failure(event.key(), count, before, pause, time.nanoTime() + pause));
        return false;
    }

    int size() {
        return failures.size();
    }

    /** The ids of the events that have to wait for their next attempt, with their keys. */
    Map<Long, String> waiting() {
        long now = time.nanoTime();
        return failures.entrySet().stream()
                .filter(failure -> failure.getValue().retryAt() - now > 0)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, failure -> failure.getValue().key()));
    }
}
