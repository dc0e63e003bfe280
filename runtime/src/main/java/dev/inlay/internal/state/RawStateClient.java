package dev.inlay.internal.state;

import dev.inlay.state.BulkStateException;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A {@link StateClient} whose values are bytes. The typed client and the APIs use it, so key prefixes, TTL metadata,
 * resiliency, telemetry and errors are the same for all of them. Keys are those of the application, without prefix.
 *
 * <p>The metadata entry {@code ttlInSeconds} of a request applies if the request has no TTL.
 *
 * <p>Fails like {@link StateClient}. Thread-safe. Requests are sent on subscription.
 */
public interface RawStateClient {

    /** The client of another store, by its component name. If there is no such store, requests fail. */
    RawStateClient store(String name);

    /** See {@link StateClient#immediately}. */
    default RawStateClient immediately() {
        return this;
    }

    /** Makes reads and then a write with a client that stays in the subscriber's transaction, on whichever thread a read ends. */
    default Mono<Void> readThenWrite(Function<RawStateClient, Mono<Void>> calls) {
        return calls.apply(this);
    }

    /** The component name of this store. */
    String storeName();

    /** The features of this store. */
    Mono<Set<StateFeature>> features();

    /** Whether this store encrypts its values. False if there is no such store. */
    boolean encrypts();

    /** The value of a key; empty if there is none. */
    Mono<StoredValue> get(StoreGet request);

    /**
     * The values of several keys, in any order. Keys without a value are left out. Keys that could not be read have an
     * error.
     *
     * @param parallelism the number of concurrent reads if the store cannot read several keys at once
     */
    Mono<List<StoreGetResult>> getAll(List<StoreGet> requests, int parallelism);

    /** Writes a value. */
    Mono<Void> set(StoreSet request);

    /** Writes several values independently. Fails with a {@link BulkStateException} if some writes fail. */
    Mono<Void> setAll(List<StoreSet> requests);

    /** Deletes a key. */
    Mono<Void> delete(StoreDelete request);

    /** Deletes several keys independently. Fails with a {@link BulkStateException} if some deletes fail. */
    Mono<Void> deleteAll(List<StoreDelete> requests);

    /**
     * Executes all operations in their order, or none.
     *
     * @param metadata the default metadata of all operations
     */
    Mono<Void> transact(List<StoreOperation> operations, Map<String, String> metadata);

    /** Searches values by their content. */
    Mono<StateQueryResult> query(StateQuery query);

    /**
     * The first keys that begin with a text, in their order. Those of the application's actors and jobs, which contain
     * {@code ||}, are left out unless the text contains it, too. Fails if the store does not support this, see
     * {@link StateFeature#KEYS_LIKE}.
     */
    Mono<List<String>> keys(String beginning, int limit);

    /**
     * All keys of the application's own values that begin with a text, in any order, as the subscriber requests them. A Resiliency
     * policy does not apply, since the subscriber determines how long this takes. Requires {@link StateFeature#KEYS_LIKE}.
     */
    default Flux<String> scanKeys(String beginning) {
        return Flux.error(new UnsupportedOperationException("scanning keys"));
    }
}
