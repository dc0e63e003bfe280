package dev.inlay.spring.internal.outbox;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Finds the events that other instances have committed, with one query for all components. It polls quickly while such events keep coming,
 * and backs off to the configured interval. Runs must not overlap.
 */
final class OutboxPoll {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(5);

    /** The interval is the time since the last event of another instance, divided by this number. */
    private static final int BACKOFF_DIVISOR = 8;

    /** The relays of the components. */
    interface Relays {

        /** The components whose relays are in a round. */
        Set<String> busy();

        void wake(String pubsub);

        void wakeAll();
    }

    /** @param isRelayed false if the rows are rejected, or belong to another application */
    record Rows(String pubsub, boolean isRelayed, long count, long lastId) {}

    /**
     * The newest rows of the table.
     *
     * @param isComplete whether the table has no other rows
     */
    record Sample(List<Rows> groups, boolean isComplete) {}

    private static final Sample UNKNOWN = new Sample(List.of(), false);

    private final Supplier<Mono<Sample>> query;
    private final Relays relays;
    private final Duration maxInterval;
    private final TimeSource time;

    private Map<String, Rows> previous = Map.of();
    private @Nullable Long lastArrival;
    private long lastRetry;

    /** @param query empty while this instance does not relay */
    OutboxPoll(Supplier<Mono<Sample>> query, Relays relays, Duration maxInterval, TimeSource time) {
        this.query = query;
        this.relays = relays;
        this.maxInterval = maxInterval;
        this.time = time;
    }

    /** Polls once, and again until the back-off has reached the configured interval. Never fails. */
    Mono<Void> run() {
        return Mono.defer(() -> poll(true))
                .then(Mono.defer(this::pollAfterBackoff)
                        .repeat(this::isBackingOff)
                        .then());
    }

    private boolean isBackingOff() {
        return backoff().compareTo(maxInterval) < 0;
    }

    private Duration backoff() {
        if (lastArrival == null) {
            return maxInterval;
        }
        Duration fraction = time.since(lastArrival).dividedBy(BACKOFF_DIVISOR);
        return fraction.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : fraction;
    }

    private Mono<Void> pollAfterBackoff() {
        return isBackingOff()
                ? Mono.delay(backoff(), time.scheduler())
                        .flatMap(due -> poll(time.since(lastRetry).compareTo(maxInterval) >= 0))
                : Mono.empty();
    }

    /** @param retries whether the relays also get a round for the events that an earlier poll has found */
    private Mono<Void> poll(boolean retries) {
        Set<String> busyBefore = relays.busy();
        if (retries) {
            lastRetry = time.nanoTime();
        }
        // The rounds report a failure of the database.
        return query.get()
                .onErrorReturn(UNKNOWN)
                .doOnNext(sample -> wakeRelays(sample, busyBefore, retries))
                .then();
    }

    private void wakeRelays(Sample sample, Set<String> busyBefore, boolean retries) {
        Set<String> busyAfter = relays.busy();
        Map<String, Rows> current = new HashMap<>();
        for (Rows rows : sample.groups()) {
            if (!rows.isRelayed()) {
                continue;
            }
            current.put(rows.pubsub(), rows);
            Rows known = previous.get(rows.pubsub());
            boolean areNew = known == null || rows.lastId() > known.lastId() || rows.count() > known.count();
            // A commit of this instance has begun a round, and so needs no quick polls.
            if (areNew && !busyBefore.contains(rows.pubsub()) && !busyAfter.contains(rows.pubsub())) {
                lastArrival = time.nanoTime();
            }
            if (areNew || retries) {
                relays.wake(rows.pubsub());
            }
        }
        previous = current;
        if (retries && !sample.isComplete()) {
            relays.wakeAll();
        }
    }
}
