package dev.inlay.state;

import dev.inlay.codec.TypeRef;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A reactive client that saves, reads and deletes values by key in a state store, which is a configured database such
 * as PostgreSQL, Redis or a local file.
 *
 * <p>The starter auto-configures a bean of this type for the default store, and {@link #store(String)} returns the
 * client of another store. In Spring MVC and other blocking code, use {@link #blocking()}. If many requests change the
 * same value concurrently, an {@link dev.inlay.actor.Actor @Actor} is simpler than optimistic locking.
 *
 * <p>A {@code byte[]} is stored unchanged, and any other value is stored as JSON. The store prefixes each key, by
 * default with the app id (the name of the application). Applications that share a store therefore do not see each
 * other's values. In a {@code @Transactional} method, a store in the same database takes part in the transaction; see
 * {@link #immediately()}.
 *
 * <p>A method sends its request when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. Any request can also fail with a {@link StateStoreException} that has one of these codes:
 *
 * <ul>
 *   <li>{@link dev.inlay.error.StateError#STORE_NOT_CONFIGURED} if the application has no state store;
 *   <li>{@link dev.inlay.error.StateError#STORE_NOT_FOUND} if no state store has the name;
 *   <li>{@link dev.inlay.error.StateError#ILLEGAL_KEY} if a key contains {@code ||};
 *   <li>{@link dev.inlay.error.CommonError#BAD_REQUEST} if a key is empty or is not valid Unicode.
 * </ul>
 *
 * <p>If the store cannot be reached, the exception is a {@link StateStoreUnavailableException}. The timeouts, retries
 * and circuit breakers of the application's resiliency policies apply to each request. The client is thread-safe.
 */
public interface StateClient {

    /**
     * Returns the client of another state store. If no store has the name, this method succeeds and the requests of
     * that client fail.
     *
     * @param name the name of the store's component, as in {@code inlay.components.<name>}
     * @return a client for that store
     */
    StateClient store(String name);

    /**
     * Returns a client that ignores the caller's transaction. Each of its writes commits by itself, and a rollback does not take it
     * back. Such a write waits for a key that the caller's transaction has written, and then fails.
     *
     * @return a client for the same store
     */
    default StateClient immediately() {
        return this;
    }

    /** {@return the name of the component that this client uses} */
    String storeName();

    /** {@return a client for the same store whose methods block until they have their result} */
    BlockingStateClient blocking();

    /**
     * Returns the optional features that this store supports, such as transactions.
     *
     * @return the supported features
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store has failed to initialize
     */
    Mono<Set<StateFeature>> features();

    /**
     * Reads the value of a key.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return the value, or an empty {@code Mono} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    default <T> Mono<T> get(String key, Class<T> type) {
        return get(key, TypeRef.of(type));
    }

    /**
     * Reads the value of a key.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return the value, or an empty {@code Mono} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    default <T> Mono<T> get(String key, TypeRef<T> type) {
        return entry(key, type).mapNotNull(StateEntry::value);
    }

    /**
     * Reads the value of a key together with its ETag. The ETag is a version that changes with each write; pass it to
     * {@link StateOptions#ifMatch} for optimistic locking.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return the entry, or an empty {@code Mono} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    default <T> Mono<StateEntry<T>> entry(String key, Class<T> type) {
        return entry(key, TypeRef.of(type));
    }

    /**
     * Reads the value of a key together with its ETag. The ETag is a version that changes with each write; pass it to
     * {@link StateOptions#ifMatch} for optimistic locking.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return the entry, or an empty {@code Mono} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    default <T> Mono<StateEntry<T>> entry(String key, TypeRef<T> type) {
        return entry(key, type, StateOptions.DEFAULT);
    }

    /**
     * Reads the value of a key together with its ETag. The ETag is a version that changes with each write; pass it to
     * {@link StateOptions#ifMatch} for optimistic locking.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @param options the options, of which only the consistency and the metadata apply to a read
     * @return the entry, or an empty {@code Mono} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    <T> Mono<StateEntry<T>> entry(String key, TypeRef<T> type, StateOptions options);

    /**
     * Reads the values of several keys.
     *
     * @param <T> the type of the value
     * @param keys the keys, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return an entry for each key that has a value, in no particular order
     * @throws BulkStateException if some values cannot be read or converted. The other entries are emitted before the
     *     error
     * @throws StateStoreException with {@link dev.inlay.error.StateError#BULK_GET} if the whole request fails
     */
    <T> Flux<StateEntry<T>> getAll(Collection<String> keys, TypeRef<T> type);

    /**
     * Saves a value, and replaces any value that the key has.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param value the value, which is stored as JSON unless it is a {@code byte[]}
     * @return a {@code Mono} that completes when the value is stored
     * @throws StateStoreException with {@link dev.inlay.error.StateError#SAVE} if the store cannot be written
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    default Mono<Void> save(String key, Object value) {
        return save(key, value, StateOptions.DEFAULT);
    }

    /**
     * Saves a value with a condition, a time to live or other options.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param value the value, which is stored as JSON unless it is a {@code byte[]}
     * @param options the options, such as {@link StateOptions#ifMatch} or {@link StateOptions#expiringAfter}
     * @return a {@code Mono} that completes when the value is stored
     * @throws EtagMismatchException if the value has another ETag, or if it exists and the options require that it does
     *     not
     * @throws InvalidEtagException if the ETag does not have the format of this store
     * @throws StateOutcomeUnknownException if the write has a condition, and it is unknown whether the store has
     *     executed it
     * @throws StateStoreException with {@link dev.inlay.error.StateError#SAVE} if the store cannot be written
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    Mono<Void> save(String key, Object value, StateOptions options);

    /**
     * Saves several values independently of each other, so some writes can succeed while others fail. To save all
     * values or none, use {@link #transaction(List)}.
     *
     * @param values the values by key
     * @return a {@code Mono} that completes when all values are stored
     * @throws BulkStateException if some of the writes fail
     * @throws StateStoreException with {@link dev.inlay.error.StateError#SAVE} if the whole request fails
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    Mono<Void> saveAll(Map<String, ?> values);

    /**
     * Deletes the value of a key. The call also succeeds if the key has no value.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @return a {@code Mono} that completes when the value is deleted
     * @throws StateStoreException with {@link dev.inlay.error.StateError#DELETE} if the store cannot be written
     */
    default Mono<Void> delete(String key) {
        return delete(key, StateOptions.DEFAULT);
    }

    /**
     * Deletes the value of a key with a condition or other options.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param options the options, such as {@link StateOptions#ifMatch}
     * @return a {@code Mono} that completes when the value is deleted
     * @throws EtagMismatchException if the value no longer has the ETag
     * @throws InvalidEtagException if the ETag does not have the format of this store
     * @throws StateOutcomeUnknownException if the write has a condition, and it is unknown whether the store has
     *     executed it
     * @throws StateStoreException with {@link dev.inlay.error.StateError#DELETE} if the store cannot be written
     */
    Mono<Void> delete(String key, StateOptions options);

    /**
     * Deletes the values of several keys independently of each other, so some deletions can succeed while others fail.
     *
     * @param keys the keys, which must not be empty or contain {@code ||}
     * @return a {@code Mono} that completes when all values are deleted
     * @throws BulkStateException if some of the deletions fail
     * @throws StateStoreException with {@link dev.inlay.error.StateError#DELETE} if the whole request fails
     */
    Mono<Void> deleteAll(Collection<String> keys);

    /**
     * Executes several writes and deletions atomically: the store applies all of them in their order, or none.
     *
     * @param operations the operations, from {@link StateOperation#upsert(String, Object)} and
     *     {@link StateOperation#delete(String)}
     * @return a {@code Mono} that completes when the transaction is committed
     * @throws EtagMismatchException if the condition of an operation does not hold
     * @throws StateOutcomeUnknownException if an operation has a condition, and it is unknown whether the transaction
     *     was committed
     * @throws StateStoreException with {@link dev.inlay.error.StateError#STORE_NOT_TRANSACTIONAL} if the store does not
     *     support transactions, with {@link dev.inlay.error.StateError#STORE_TOO_MANY_TRANSACTIONS} if there are more
     *     operations than the store accepts, and with {@link dev.inlay.error.StateError#TRANSACTION} if the store
     *     cannot be written
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    default Mono<Void> transaction(List<StateOperation> operations) {
        return transaction(operations, Map.of());
    }

    /**
     * Executes several writes and deletions atomically: the store applies all of them in their order, or none.
     *
     * @param operations the operations, from {@link StateOperation#upsert(String, Object)} and
     *     {@link StateOperation#delete(String)}
     * @param metadata store-specific settings for all operations
     * @return a {@code Mono} that completes when the transaction is committed
     * @throws EtagMismatchException if the condition of an operation does not hold
     * @throws StateOutcomeUnknownException if an operation has a condition, and it is unknown whether the transaction
     *     was committed
     * @throws StateStoreException with {@link dev.inlay.error.StateError#STORE_NOT_TRANSACTIONAL} if the store does not
     *     support transactions, with {@link dev.inlay.error.StateError#STORE_TOO_MANY_TRANSACTIONS} if there are more
     *     operations than the store accepts, and with {@link dev.inlay.error.StateError#TRANSACTION} if the store
     *     cannot be written
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    Mono<Void> transaction(List<StateOperation> operations, Map<String, String> metadata);

    /**
     * Searches values by their JSON content. Of the built-in stores, version 1 of {@code state.postgresql}, {@code
     * state.mongodb} and {@code state.in-memory} support queries.
     *
     * @param <T> the type of the value
     * @param query the filter, the sort order and the page to return
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return one page of the matching entries
     * @throws StateStoreException with {@link dev.inlay.error.StateError#STORE_NOT_QUERYABLE} if the store does not
     *     support queries, and with {@link dev.inlay.error.StateError#QUERY} if the query fails
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    <T> Mono<StatePage<T>> query(StateQuery query, TypeRef<T> type);
}
