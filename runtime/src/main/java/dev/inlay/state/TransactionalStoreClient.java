package dev.inlay.state;

import dev.inlay.state.internal.SqlTransaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Makes the calls to one store in the database transaction of their caller, if there is one. Other stores take no part. */
final class TransactionalStoreClient implements RawStateClient {

    private final StoreClient joining;
    private final Mono<List<SqlTransaction>> ofCaller;
    private final RawStateClient plain;
    private final Mono<RawStateClient> forCaller;

    TransactionalStoreClient(StoreClient joining, Mono<List<SqlTransaction>> ofCaller) {
        this.joining = joining;
        this.ofCaller = ofCaller;
        this.plain = joining;
        this.forCaller = ofCaller.map(open -> open.isEmpty() ? joining : joining.in(open));
    }

    /** The client of another store, from which {@link #store} leads back to the one that takes part. */
    private TransactionalStoreClient(StoreClient joining, Mono<List<SqlTransaction>> ofCaller, RawStateClient other) {
        this.joining = joining;
        this.ofCaller = ofCaller;
        this.plain = other;
        this.forCaller = Mono.just(other);
    }

    @Override
    public RawStateClient store(String name) {
        return name.equals(joining.storeName())
                ? new TransactionalStoreClient(joining, ofCaller)
                : new TransactionalStoreClient(joining, ofCaller, joining.store(name));
    }

    @Override
    public String storeName() {
        return plain.storeName();
    }

    @Override
    public Mono<Set<StateFeature>> features() {
        return plain.features();
    }

    @Override
    public boolean encrypts() {
        return plain.encrypts();
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return forCaller.flatMap(client -> client.get(request));
    }

    @Override
    public Mono<List<StoreGetResult>> getAll(List<StoreGet> requests, int parallelism) {
        return forCaller.flatMap(client -> client.getAll(requests, parallelism));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return forCaller.flatMap(client -> client.set(request));
    }

    @Override
    public Mono<Void> setAll(List<StoreSet> requests) {
        return forCaller.flatMap(client -> client.setAll(requests));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return forCaller.flatMap(client -> client.delete(request));
    }

    @Override
    public Mono<Void> deleteAll(List<StoreDelete> requests) {
        return forCaller.flatMap(client -> client.deleteAll(requests));
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, Map<String, String> metadata) {
        return forCaller.flatMap(client -> client.transact(operations, metadata));
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        return forCaller.flatMap(client -> client.query(query));
    }

    @Override
    public Mono<List<String>> keys(String beginning, int limit) {
        return forCaller.flatMap(client -> client.keys(beginning, limit));
    }

    @Override
    public Flux<String> scanKeys(String beginning) {
        return forCaller.flatMapMany(client -> client.scanKeys(beginning));
    }
}
