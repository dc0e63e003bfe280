package dev.inlay.state;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The interface of state store components. Keys already have their prefix. Stores need no resiliency, telemetry or
 * error codes of their own: they fail with {@link EtagMismatchException}, {@link InvalidEtagException},
 * {@link StateStoreException} or an exception of their driver.
 *
 * <p>If a write has certainly not been executed, fail with {@link StateStoreUnavailableException#withoutEffect}. After
 * other connection failures, a conditional write counts as possibly executed.
 *
 * <p>The compatibility kit checks these rules, and those of each feature:
 *
 * <ul>
 *   <li>A get after a completed set returns the new value.
 *   <li>Of several concurrent first-writes of one key exactly one succeeds; the others fail with
 *       {@link EtagMismatchException}.
 *   <li>An expired value does not exist, neither for reads nor for writes.
 *   <li>Transactions are atomic, even if the connection breaks.
 *   <li>Of several concurrent transactions that expect the same value and replace it, exactly one succeeds; the others
 *       fail with {@link UnexpectedValueException}.
 * </ul>
 */
@ComponentCategory("state")
public interface StateStore extends Component {

    /** The features of this store. Constant after {@link #init()}. */
    Set<StateFeature> features();

    /** The features, and {@code ACTOR} if the store has all features that actors need. */
    @Override
    default List<String> capabilities() {
        List<String> capabilities = new ArrayList<>();
        Set<StateFeature> features = features();
        for (StateFeature feature : StateFeature.values()) {
            if (features.contains(feature)) {
                capabilities.add(feature.name());
            }
        }
        if (features.contains(StateFeature.ETAG) && features.contains(StateFeature.TRANSACTIONAL)) {
            capabilities.add("ACTOR");
        }
        return List.copyOf(capabilities);
    }

    /** The maximum number of operations in a transaction; {@link Integer#MAX_VALUE} for no limit. */
    default int maxTransactionSize() {
        return Integer.MAX_VALUE;
    }

    /** The value of a key; empty if there is none. */
    Mono<StoredValue> get(StoreGet request);

    /** Writes a value, under the conditions of the request's ETag and concurrency. */
    Mono<Void> set(StoreSet request);

    /**
     * Deletes a key, under the conditions of the request's ETag and concurrency. Succeeds if the key does not exist.
     */
    Mono<Void> delete(StoreDelete request);

    /**
     * The values of several keys, in any order. Keys without a value are left out. A key that could not be read has a
     * result with an error.
     */
    default Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return Flux.fromIterable(requests)
                .flatMap(
                        request -> get(request)
                                .map(value -> StoreGetResult.found(request.key(), value))
                                .onErrorResume(error -> Mono.just(StoreGetResult.failed(request.key(), error))),
                        parallelism);
    }

    /**
     * Executes several operations independently, but those of one key in their order. Fails with a {@link
     * BulkStateException} if some of them fail.
     */
    default Mono<Void> bulk(List<StoreOperation> operations) {
        return BulkStateException.collect(operations, this::apply);
    }

    /** Executes a write or delete. */
    default Mono<Void> apply(StoreOperation operation) {
        return operation instanceof StoreSet set ? set(set) : delete((StoreDelete) operation);
    }

    /** Executes all operations in their order, or none. Requires {@link StateFeature#TRANSACTIONAL}. */
    default Mono<Void> transact(List<StoreOperation> operations) {
        return Mono.error(new UnsupportedOperationException("transactions"));
    }

    /**
     * Whether transactions can require values ({@link #transact(List, List)}). Constant after {@link #init()}. Requires
     * {@link StateFeature#TRANSACTIONAL}.
     */
    default boolean checksValues() {
        return false;
    }

    /**
     * Executes all operations in their order, or none, if every expected value is present. All values are checked before
     * the first operation, so a transaction can replace a value that it expects. Fails with {@link
     * UnexpectedValueException} for the first value that is different, also if an ETag is wrong. Requires {@link
     * #checksValues()}, unless no values are expected.
     *
     * <p>Actors use this as a fence: the expected value names the activation that may write.
     *
     * <p><b>Unknown outcomes.</b> After any failure that is not a rejection, such as a timeout, the transaction may have
     * been executed, or may be executed later. To find out, repeat it with an additional operation that replaces an
     * expected value by a new, unique one. A late execution of the first attempt is then rejected. If the repetition has
     * an unknown outcome too, repeat it unchanged, until
     *
     * <ul>
     *   <li>it succeeds, or
     *   <li>it fails with {@link UnexpectedValueException} and the key has the new value: the transaction was executed and
     *       only the reply was lost; or
     *   <li>it fails so and the key has another value: the caller has lost its place to another writer. It remains
     *       unknown whether the transaction was executed before.
     * </ul>
     *
     * <p>A transaction that replaces the expected value by a unique one anyway, for example to take a place, can be
     * repeated unchanged from the start. This includes retries by a resiliency policy. Operations of repeated
     * transactions must have no conditions of their own.
     */
    default Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return expected.isEmpty()
                ? transact(operations)
                : Mono.error(new UnsupportedOperationException("transactions with expected values"));
    }

    /**
     * Like {@link #transact(List, List)}, for keys that are only changed together with one key, their fence, as those of an actor
     * are. Only the fence is expected, and its owner writes it through this method before it reads any of the keys.
     *
     * <p>A store whose transactions cannot span these keys overrides this. It may then apply the operations one by one, if it
     * finishes or undoes an interrupted transaction before it executes the next one of the same fence.
     *
     * @param fence the key of the fence
     */
    default Mono<Void> transactFenced(String fence, List<StoreOperation> operations, List<ExpectedValue> expected) {
        return expected.isEmpty() ? transact(operations) : transact(operations, expected);
    }

    /**
     * A key that can be written in one transaction with another key. The outbox adds such keys to transactions. A store whose
     * transactions cannot span partitions overrides this, and appends what selects the partition.
     *
     * @param key what the result begins with; by default, the result
     * @param other a key of the transaction
     */
    default String colocatedKey(String key, String other) {
        return key;
    }

    /**
     * Deletes every key that starts with this prefix and has no further {@code ||} after it. Returns the number of
     * deleted keys. Requires {@link StateFeature#DELETE_WITH_PREFIX}.
     */
    default Mono<Long> deleteWithPrefix(String prefix) {
        return Mono.error(new UnsupportedOperationException("deleting by prefix"));
    }

    /**
     * The keys that match a pattern, in any order. In the pattern, {@code %} matches any text and {@code _} matches one
     * character; a backslash escapes them. Requires {@link StateFeature#KEYS_LIKE}.
     */
    default Flux<String> keysLike(String pattern) {
        return Flux.error(new UnsupportedOperationException("listing keys"));
    }

    /** Whether {@link #keysLike} only reads keys that match. Otherwise it takes longer the more keys the store has. */
    default boolean findsKeysQuickly() {
        return true;
    }

    /** The pattern for {@link #keysLike} that matches all keys that begin with a text. */
    static String beginningWith(String text) {
        return text.replaceAll("([\\\\%_])", "\\\\$1") + "%";
    }

    /** Finds values by their content. Requires {@link StateFeature#QUERY_API}. */
    default Mono<StateQueryResult> query(StateQuery query) {
        return Mono.error(new UnsupportedOperationException("queries"));
    }
}
