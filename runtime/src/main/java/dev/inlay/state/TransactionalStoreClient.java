package dev.inlay.state;

import dev.inlay.state.internal.SqlTransaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Makes the calls to a store in the database transaction of their caller, if there is one. */
final class TransactionalStoreClient implements RawStateClient {

    private final StoreClient plain;
    private final Mono<List<SqlTransaction>> ofCaller;
    private final Mono<RawStateClient> forCaller;

    /** @param ofCaller see {@link dev.inlay.state.internal.TransactionalClients.Factory#create} */
    TransactionalStoreClient(StoreClient plain, Mono<List<SqlTransaction>> ofCaller) {
        this.plain = plain;
        this.ofCaller = ofCaller;
        this.forCaller = ofCaller.map(plain::in).defaultIfEmpty(plain);
    }

    @Override
    public RawStateClient store(String name) {
        return new TransactionalStoreClient(plain.store(name), ofCaller);
    }

    @Override
    public RawStateClient immediately() {
        return plain;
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
