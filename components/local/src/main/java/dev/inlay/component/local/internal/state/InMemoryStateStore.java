package dev.inlay.component.local.internal.state;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.state.JoinableStore;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores state in a map.
 *
 * <p>Reads take no lock. A write takes the lock of the store while it checks its conditions and changes the map, which
 * is short enough for an event loop. A transaction is prepared on a copy of its keys, so a rejected one changes
 * nothing.
 *
 * <p>Expired values are ignored at once and removed within a second. There is a timer only for the next one, so that a test can
 * skip long times quickly.
 */
final class InMemoryStateStore implements StateStore, JoinableStore {

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

    private static final String DIVIDER = "||";

    private final TimeSource time;
    private final JsonCodec json;
    private final Map<String, StoredValue> values = new ConcurrentHashMap<>();
    private final Disposable.Swap sweep = Disposables.swap();

    /** When the first value expires, if the timer is set. Guarded by the lock of the store. */
    private @Nullable Instant nextExpiry;

    InMemoryStateStore(TimeSource time, JsonCodec json) {
        this.time = time;
        this.json = json;
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(() -> {
            sweep.dispose();
            values.clear();
        });
    }

    @Override
    public Set<StateFeature> features() {
        return EnumSet.allOf(StateFeature.class);
    }

    /**
     * Without {@code QUERY_API}: Dapr's store of this type does not have it, and tools compare the capabilities of
     * both.
     */
    @Override
    public List<String> capabilities() {
        return StateStore.super.capabilities().stream()
                .filter(capability -> !capability.equals(StateFeature.QUERY_API.name()))
                .toList();
    }

    @Override
    public Mono<Long> deleteWithPrefix(String prefix) {
        return Mono.fromSupplier(() -> removeAll(prefix));
    }

    private synchronized long removeAll(String prefix) {
        Instant now = time.now();
        long removed = 0;
        for (String key : List.copyOf(values.keySet())) {
            if (key.startsWith(prefix) && key.indexOf(DIVIDER, prefix.length()) < 0) {
                removed += alive(values.remove(key), now) == null ? 0 : 1;
            }
        }
        return removed;
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        return Flux.defer(() -> {
            Pattern like = likePattern(pattern);
            Instant now = time.now();
            return Flux.fromStream(values.entrySet().stream()
                    .filter(entry -> alive(entry.getValue(), now) != null)
                    .map(Map.Entry::getKey)
                    .filter(key -> like.matcher(key).matches()));
        });
    }

    private static Pattern likePattern(String pattern) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '%') {
                regex.append(".*");
            } else if (c == '_') {
                regex.append('.');
            } else {
                boolean escapes = c == '\\' && i + 1 < pattern.length();
                regex.append(Pattern.quote(String.valueOf(escapes ? pattern.charAt(++i) : c)));
            }
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return Mono.fromSupplier(() -> alive(values.get(request.key()), time.now()));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return Mono.fromRunnable(() -> change(request));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return Mono.fromRunnable(() -> change(request));
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return transact(operations, List.of());
    }

    @Override
    public boolean checksValues() {
        return true;
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.fromRunnable(() -> changeAll(operations, expected));
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        return Mono.fromSupplier(() -> {
            Instant now = time.now();
            return new MemoryQuery(query, json)
                    .run(values.entrySet().stream().filter(entry -> alive(entry.getValue(), now) != null));
        });
    }

    /** So that a test sees the rollback that a store in the application's database has. */
    @Override
    public Mono<Reach> join(SqlTransaction transaction) {
        return Mono.just(new Reach.Joined(new JoinedStateStore(this, transaction)));
    }

    /** Executes all operations or none, and returns what undoes them. The undo keeps what others have written since. */
    synchronized Runnable changeWithUndo(List<StoreOperation> operations, List<ExpectedValue> expected) {
        Map<String, @Nullable StoredValue> before = valuesOf(operations);
        changeAll(operations, expected);
        Map<String, @Nullable StoredValue> after = valuesOf(operations);
        return () -> restore(before, after);
    }

    private Map<String, @Nullable StoredValue> valuesOf(List<StoreOperation> operations) {
        Map<String, @Nullable StoredValue> found = new HashMap<>();
        operations.forEach(operation -> found.put(operation.key(), values.get(operation.key())));
        return found;
    }

    private synchronized void restore(
            Map<String, @Nullable StoredValue> before, Map<String, @Nullable StoredValue> after) {
        before.forEach((key, value) -> {
            if (Objects.equals(values.get(key), after.get(key))) {
                put(key, value);
            }
        });
    }

    private synchronized void change(StoreOperation operation) {
        Instant now = time.now();
        StoredValue next = apply(operation, alive(values.get(operation.key()), now), now);
        put(operation.key(), next);
    }

    private synchronized void changeAll(List<StoreOperation> operations, List<ExpectedValue> expected) {
        Instant now = time.now();
        for (ExpectedValue value : expected) {
            if (!value.matches(alive(values.get(value.key()), now))) {
                throw new UnexpectedValueException(value);
            }
        }
        Map<String, @Nullable StoredValue> draft = new HashMap<>();
        for (StoreOperation operation : operations) {
            String key = operation.key();
            StoredValue present = draft.containsKey(key) ? draft.get(key) : alive(values.get(key), now);
            draft.put(key, apply(operation, present, now));
        }
        draft.forEach(this::put);
    }

    private void put(String key, @Nullable StoredValue value) {
        if (value == null) {
            values.remove(key);
        } else {
            values.put(key, value);
            sweepAfter(value.expiresAt());
        }
    }

    private synchronized void sweepAfter(@Nullable Instant expiry) {
        if (expiry != null && (nextExpiry == null || expiry.isBefore(nextExpiry))) {
            nextExpiry = expiry;
            long millis = Math.max(
                    SWEEP_INTERVAL.toMillis(),
                    Duration.between(time.now(), expiry).toMillis());
            sweep.update(time.detachedScheduler().schedule(this::sweep, millis, TimeUnit.MILLISECONDS));
        }
    }

    /**
     * The value of a key after an operation, null for none.
     *
     * @throws EtagMismatchException if the present value does not meet the conditions of the operation
     */
    private static @Nullable StoredValue apply(StoreOperation operation, @Nullable StoredValue present, Instant now) {
        checkEtag(operation, present);
        if (!(operation instanceof StoreSet set)) {
            return null;
        }
        Duration ttl = set.ttl();
        Instant expiresAt = ttl == null || ttl.isZero() ? null : now.plus(ttl);
        return new StoredValue(set.value(), RandomIds.uuid(), expiresAt, Map.of());
    }

    private static void checkEtag(StoreOperation operation, @Nullable StoredValue present) {
        String etag = operation.etag();
        boolean refused = etag == null
                ? operation instanceof StoreSet && operation.concurrency() == Concurrency.FIRST_WRITE && present != null
                : present == null || !etag.equals(present.etag());
        if (refused) {
            throw new EtagMismatchException(operation.key(), etag, null);
        }
    }

    private static @Nullable StoredValue alive(@Nullable StoredValue value, Instant now) {
        return value == null || value.expiresAt() == null || now.isBefore(value.expiresAt()) ? value : null;
    }

    private void sweep() {
        synchronized (this) {
            nextExpiry = null;
        }
        Instant now = time.now();
        // The two-argument form keeps a value that was written in the meantime.
        values.forEach((key, value) -> {
            if (alive(value, now) == null) {
                values.remove(key, value);
            }
        });
        values.values().stream()
                .map(StoredValue::expiresAt)
                .filter(Objects::nonNull)
                .min(Instant::compareTo)
                .ifPresent(this::sweepAfter);
    }

    /** The number of stored values, including expired ones. */
    int size() {
        return values.size();
    }
}
