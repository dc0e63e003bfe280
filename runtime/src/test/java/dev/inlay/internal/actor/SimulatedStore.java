package dev.inlay.internal.actor;

import dev.inlay.error.StateError;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A store behind a bad network. Requests and replies take time; some requests are lost, some are executed much later, and some are
 * executed without a reply. It checks each change: a counter may only grow by one, unless the same change is executed again.
 */
final class SimulatedStore implements StateStore {

    /** When a driver gives up waiting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final StateStoreUnavailableException NO_REPLY = new StateStoreUnavailableException(
            StateError.SAVE, "no reply within " + TIMEOUT, new IOException("no reply"));

    private final Map<String, StoredValue> values = new HashMap<>();
    private final Random random;
    private final Scheduler scheduler;
    private final boolean checksValues;
    private int lossPercentage;
    private @Nullable String lostUpdate;

    SimulatedStore(Random random, Scheduler scheduler, boolean checksValues) {
        this.random = random;
        this.scheduler = scheduler;
        this.checksValues = checksValues;
    }

    void setLossPercentage(int percentage) {
        lossPercentage = percentage;
    }

    /** A counter and the change that has written it last. */
    record Counter(int count, String change) {

        static Counter parse(@Nullable StoredValue stored) {
            if (stored == null) {
                return new Counter(0, "");
            }
            String[] parts = new String(stored.value().bytes(), StandardCharsets.UTF_8).split(" ");
            return new Counter(Integer.parseInt(parts[0]), parts[1]);
        }

        byte[] bytes() {
            return (count + " " + change).getBytes(StandardCharsets.UTF_8);
        }
    }

    Counter counter(String key) {
        return Counter.parse(values.get(key));
    }

    @Override
    public Set<StateFeature> features() {
        return Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL);
    }

    @Override
    public boolean checksValues() {
        return checksValues;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return latency()
                .then(Mono.defer(() -> isLost()
                        ? Mono.<StoredValue>error(NO_REPLY).delaySubscription(TIMEOUT, scheduler)
                        : Mono.justOrEmpty(values.get(request.key())).delayElement(shortTime(), scheduler)));
    }

    private boolean isLost() {
        return random.nextInt(100) < lossPercentage;
    }

    private Duration shortTime() {
        return Duration.ofNanos(100_000 + random.nextInt(random.nextInt(10) == 0 ? 500_000_000 : 3_000_000));
    }

    private Mono<Long> latency() {
        return Mono.delay(shortTime(), scheduler);
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return transact(List.of(request), List.of());
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return transact(List.of(request), List.of());
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return transact(operations, List.of());
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.defer(() -> {
            if (!isLost()) {
                return latency().then(Mono.fromRunnable(() -> execute(operations, expected)));
            }
            if (random.nextBoolean()) {
                // Executed before the caller gives up, or long after.
                Duration late = Duration.ofMillis(random.nextInt(20_000));
                scheduler.schedule(
                        () -> executeWithoutReply(operations, expected), late.toMillis(), TimeUnit.MILLISECONDS);
            }
            return Mono.<Void>error(NO_REPLY).delaySubscription(TIMEOUT, scheduler);
        });
    }

    private void executeWithoutReply(List<StoreOperation> operations, List<ExpectedValue> expected) {
        try {
            execute(operations, expected);
        } catch (UnexpectedValueException rejected) {
            // Nobody waits for it.
        }
    }

    private void execute(List<StoreOperation> operations, List<ExpectedValue> expected) {
        for (ExpectedValue value : expected) {
            if (!value.matches(values.get(value.key()))) {
                throw new UnexpectedValueException(value);
            }
        }
        for (StoreOperation operation : operations) {
            if (!(operation instanceof StoreSet set)) {
                values.remove(operation.key());
                continue;
            }
            StoredValue next = new StoredValue(set.value(), "1");
            if (set.key().endsWith("||counter")) {
                check(set.key(), counter(set.key()), Counter.parse(next));
            }
            values.put(set.key(), next);
        }
    }

    /** Remembered, because an exception would reach only the caller of the actor. */
    private void check(String key, Counter before, Counter after) {
        boolean isRepeated = after.equals(before);
        if (!isRepeated && after.count() != before.count() + 1) {
            lostUpdate = key + " was " + before + " and became " + after;
        }
    }

    /** What was lost because two activations have changed the same state; null if nothing was. */
    @Nullable String lostUpdate() {
        return lostUpdate;
    }
}
