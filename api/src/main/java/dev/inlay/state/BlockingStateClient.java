package dev.inlay.state;

import dev.inlay.codec.TypeRef;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A blocking client that saves, reads and deletes values by key in a state store, for Spring MVC and other code that
 * may block.
 *
 * <p>Inject it, or call {@link StateClient#blocking()}. The documentation of {@link StateClient} describes how values are
 * stored, and the errors that any request can have. In WebFlux code, use that client instead: the requests of this one
 * throw an {@link IllegalStateException} on an event loop thread. The client is thread-safe.
 */
public interface BlockingStateClient {

    /**
     * Returns the client of another state store. If no store has the name, this method succeeds and the requests of
     * that client fail.
     *
     * @param name the name of the store's component, as in {@code inlay.components.<name>}
     * @return a client for that store
     */
    BlockingStateClient store(String name);

    /**
     * Returns a client that ignores the caller's transaction. Each of its writes commits by itself, and a rollback does not take it
     * back. Such a write waits for a key that the caller's transaction has written, and then fails.
     *
     * @return a client for the same store
     */
    default BlockingStateClient immediately() {
        return this;
    }

    /**
     * Reads the value of a key.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return the value, or an empty {@code Optional} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    <T> Optional<T> get(String key, Class<T> type);

    /**
     * Reads the value of a key.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return the value, or an empty {@code Optional} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    <T> Optional<T> get(String key, TypeRef<T> type);

    /**
     * Reads the value of a key together with its ETag. The ETag is a version that changes with each write; pass it to
     * {@link StateOptions#ifMatch} for optimistic locking.
     *
     * @param <T> the type of the value
     * @param key the key, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return the entry, or an empty {@code Optional} if the key has no value
     * @throws StateStoreException with {@link dev.inlay.error.StateError#GET} if the store cannot be read
     * @throws dev.inlay.codec.CodecException if the stored JSON cannot be converted to the type
     */
    <T> Optional<StateEntry<T>> entry(String key, Class<T> type);

    /**
     * Reads the values of several keys.
     *
     * @param <T> the type of the value
     * @param keys the keys, which must not be empty or contain {@code ||}
     * @param type the type to which the stored JSON is converted, or {@code byte[]} for the stored bytes
     * @return an entry for each key that has a value, in no particular order
     * @throws BulkStateException if some values cannot be read or converted
     * @throws StateStoreException with {@link dev.inlay.error.StateError#BULK_GET} if the whole request fails
     */
    <T> List<StateEntry<T>> getAll(Collection<String> keys, TypeRef<T> type);

    /**
     * Saves a value, and replaces any value that the key has.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param value the value, which is stored as JSON unless it is a {@code byte[]}
     * @throws StateStoreException with {@link dev.inlay.error.StateError#SAVE} if the store cannot be written
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    void save(String key, Object value);

    /**
     * Saves a value with a condition, a time to live or other options.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param value the value, which is stored as JSON unless it is a {@code byte[]}
     * @param options the options, such as {@link StateOptions#ifMatch} or {@link StateOptions#expiringAfter}
     * @throws EtagMismatchException if the value has another ETag, or if it exists and the options require that it does
     *     not
     * @throws InvalidEtagException if the ETag does not have the format of this store
     * @throws StateOutcomeUnknownException if the write has a condition, and it is unknown whether the store has
     *     executed it
     * @throws StateStoreException with {@link dev.inlay.error.StateError#SAVE} if the store cannot be written
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    void save(String key, Object value, StateOptions options);

    /**
     * Saves several values independently of each other, so some writes can succeed while others fail. To save all
     * values or none, use {@link #transaction(List)}.
     *
     * @param values the values by key
     * @throws BulkStateException if some of the writes fail
     * @throws StateStoreException with {@link dev.inlay.error.StateError#SAVE} if the whole request fails
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    void saveAll(Map<String, ?> values);

    /**
     * Deletes the value of a key. The call also succeeds if the key has no value.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @throws StateStoreException with {@link dev.inlay.error.StateError#DELETE} if the store cannot be written
     */
    void delete(String key);

    /**
     * Deletes the value of a key with a condition or other options.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param options the options, such as {@link StateOptions#ifMatch}
     * @throws EtagMismatchException if the value no longer has the ETag
     * @throws InvalidEtagException if the ETag does not have the format of this store
     * @throws StateOutcomeUnknownException if the write has a condition, and it is unknown whether the store has
     *     executed it
     * @throws StateStoreException with {@link dev.inlay.error.StateError#DELETE} if the store cannot be written
     */
    void delete(String key, StateOptions options);

    /**
     * Deletes the values of several keys independently of each other, so some deletions can succeed while others fail.
     *
     * @param keys the keys, which must not be empty or contain {@code ||}
     * @throws BulkStateException if some of the deletions fail
     * @throws StateStoreException with {@link dev.inlay.error.StateError#DELETE} if the whole request fails
     */
    void deleteAll(Collection<String> keys);

    /**
     * Executes several writes and deletions atomically: the store applies all of them in their order, or none.
     *
     * @param operations the operations, from {@link StateOperation#upsert(String, Object)} and
     *     {@link StateOperation#delete(String)}
     * @throws EtagMismatchException if the condition of an operation does not hold
     * @throws StateOutcomeUnknownException if an operation has a condition, and it is unknown whether the transaction
     *     was committed
     * @throws StateStoreException with {@link dev.inlay.error.StateError#STORE_NOT_TRANSACTIONAL} if the store does not
     *     support transactions, with {@link dev.inlay.error.StateError#STORE_TOO_MANY_TRANSACTIONS} if there are more
     *     operations than the store accepts, and with {@link dev.inlay.error.StateError#TRANSACTION} if the store
     *     cannot be written
     * @throws dev.inlay.codec.CodecException if a value cannot be converted to JSON
     */
    void transaction(List<StateOperation> operations);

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
    <T> StatePage<T> query(StateQuery query, TypeRef<T> type);
}
