package dev.inlay.component.mysql.internal;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The operations of a state store, on whichever connection. */
abstract class StateOperations implements StateStore {

    private static final int PAGE_KEYS = 256;

    abstract StateTable table();

    /** @param bytes the memory that the work holds while it waits */
    abstract <T> Mono<T> read(long bytes, Work<T> work);

    /**
     * Reads distinct keys, perhaps in one statement with those of other calls.
     *
     * @param use gets their rows of such a statement, without the large values; empty if they are of no use
     * @param alone reads them with a statement of their own
     */
    <T> Mono<T> readShared(List<String> keys, Function<List<StateTable.Entry>, Mono<T>> use, Mono<T> alone) {
        return alone;
    }

    abstract Mono<Void> write(StateChange change);

    @Override
    public Set<StateFeature> features() {
        return Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL, StateFeature.KEYS_LIKE);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        String key = request.key();
        Mono<List<StateTable.Entry>> alone = read(key.length(), session -> table().select(session, key));
        return reported(StateError.GET, readShared(List.of(key), StateOperations::ifComplete, alone))
                .flatMap(rows ->
                        rows.isEmpty() ? Mono.empty() : Mono.just(rows.get(0).stored()));
    }

    private static Mono<List<StateTable.Entry>> ifComplete(List<StateTable.Entry> rows) {
        return rows.stream().allMatch(row -> row.column() != null) ? Mono.just(rows) : Mono.empty();
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return Flux.fromIterable(requests)
                .map(StoreGet::key)
                .filter(key -> table().canHold(key))
                .distinct()
                .buffer(PAGE_KEYS)
                .concatMap(keys -> page(keys, parallelism), 1);
    }

    private Flux<StoreGetResult> page(List<String> keys, int parallelism) {
        long bytes = keys.stream().mapToLong(String::length).sum();
        Mono<Optional<List<StateTable.Entry>>> alone = read(bytes, session -> table().selectAll(session, keys));
        return reported(StateError.BULK_GET, readShared(keys, rows -> Mono.just(Optional.of(rows)), alone))
                .flatMapMany(rows -> rows.isPresent()
                        ? Flux.fromIterable(rows.get()).flatMap(this::result, parallelism)
                        : Flux.fromIterable(keys).flatMap(key -> result(key, get(new StoreGet(key))), parallelism));
    }

    private Mono<StoreGetResult> result(StateTable.Entry entry) {
        return result(
                entry.key(),
                entry.column() == null ? get(new StoreGet(entry.key())) : Mono.fromCallable(entry::stored));
    }

    private static Mono<StoreGetResult> result(String key, Mono<StoredValue> reading) {
        return reading.map(value -> StoreGetResult.found(key, value))
                .onErrorResume(error -> Mono.just(StoreGetResult.failed(key, error)));
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        return keys(pattern, null)
                .expand(keys ->
                        keys.size() < StateTable.PAGE_ROWS ? Mono.empty() : keys(pattern, keys.get(keys.size() - 1)))
                .concatMapIterable(keys -> keys, 1);
    }

    @Override
    public boolean findsKeysQuickly() {
        return table().findsKeysQuickly();
    }

    private Mono<List<String>> keys(String pattern, @Nullable String after) {
        return reported(StateError.GET, read(pattern.length(), session -> table().keysLike(session, pattern, after)));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return reported(StateError.SAVE, write(new StateChange(List.of(request), List.of())));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return reported(StateError.DELETE, write(new StateChange(List.of(request), List.of())));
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
        return reported(StateError.TRANSACTION, write(StateChange.sorted(operations, expected)));
    }

    private static <T> Mono<T> reported(ErrorCode code, Mono<T> call) {
        Mono<T> queued = call.onErrorMap(
                RejectedExecutionException.class,
                refusal -> StateStoreUnavailableException.withoutEffect(code, ErrorMessages.of(refusal), refusal));
        return queued.onErrorMap(MySqlException.class, failure -> {
            String message = String.valueOf(failure.getMessage());
            if (failure.isWithoutEffect()) {
                return StateStoreUnavailableException.withoutEffect(code, message, failure);
            }
            return failure.isRetryable()
                    ? new StateStoreUnavailableException(code, message, failure)
                    : new StateStoreException(code, message, failure);
        });
    }
}
