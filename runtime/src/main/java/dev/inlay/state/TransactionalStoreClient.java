package dev.inlay.state;

import dev.inlay.pubsub.internal.TurnMessages;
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
    private final boolean refusesTurn;
    private final Mono<RawStateClient> forCaller;
    private final Mono<RawStateClient> forWriter;

    /**
     * @param ofCaller see {@link dev.inlay.state.internal.TransactionalClients.Factory#create}
     * @param refusesTurn whether a write fails in the call of an actor that is in no transaction, because the turn cannot take it back
     */
    TransactionalStoreClient(StoreClient plain, Mono<List<SqlTransaction>> ofCaller, boolean refusesTurn) {
        this.plain = plain;
        this.ofCaller = ofCaller;
        this.refusesTurn = refusesTurn;
        Mono<RawStateClient> inTransaction = ofCaller.map(plain::in);
        this.forCaller = inTransaction.defaultIfEmpty(plain);
        this.forWriter = refusesTurn ? inTransaction.switchIfEmpty(outsideOfTurn(plain)) : forCaller;
    }

    private static Mono<RawStateClient> outsideOfTurn(RawStateClient plain) {
        Mono<RawStateClient> allowed = Mono.just(plain);
        return Mono.deferContextual(
                subscriber -> TurnMessages.of(subscriber) == null
                        ? allowed
                        : Mono.error(
                                new IllegalStateException(
                                        "a write of StateClient cannot be part of the call of an actor (cure: keep the value in an ActorState; to let it happen whether or not the call succeeds, use StateClient.immediately())")));
    }

    @Override
    public RawStateClient store(String name) {
        return new TransactionalStoreClient(plain.store(name), ofCaller, refusesTurn);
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
        return forWriter.flatMap(client -> client.set(request));
    }

    @Override
    public Mono<Void> setAll(List<StoreSet> requests) {
        return forWriter.flatMap(client -> client.setAll(requests));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return forWriter.flatMap(client -> client.delete(request));
    }

    @Override
    public Mono<Void> deleteAll(List<StoreDelete> requests) {
        return forWriter.flatMap(client -> client.deleteAll(requests));
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, Map<String, String> metadata) {
        return forWriter.flatMap(client -> client.transact(operations, metadata));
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
