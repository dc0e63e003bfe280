package dev.inlay.internal.state;

import dev.inlay.internal.pubsub.TurnMessages;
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
import reactor.util.context.ContextView;

/** Makes the calls to a store in the database transaction of their caller, if there is one. */
final class TransactionalStoreClient implements RawStateClient {

    private final StoreClient plain;
    private final TransactionalClients.Transactions ofCaller;
    private final boolean refusesTurn;

    /** @param refusesTurn whether a write fails in the call of an actor that is in no transaction, because the turn cannot take it back */
    TransactionalStoreClient(StoreClient plain, TransactionalClients.Transactions ofCaller, boolean refusesTurn) {
        this.plain = plain;
        this.ofCaller = ofCaller;
        this.refusesTurn = refusesTurn;
    }

    private <T> Mono<T> read(Function<RawStateClient, Mono<T>> call) {
        return Mono.deferContextual(subscriber -> inTransaction(subscriber, call, false));
    }

    private Mono<Void> write(Function<RawStateClient, Mono<Void>> call) {
        return Mono.deferContextual(
                subscriber -> inTransaction(subscriber, call, refusesTurn && TurnMessages.of(subscriber) != null));
    }

    private <T> Mono<T> inTransaction(
            ContextView subscriber, Function<RawStateClient, Mono<T>> call, boolean isRequired) {
        Mono<List<SqlTransaction>> open = ofCaller.of(subscriber);
        if (open == null) {
            return isRequired ? refusedInTurn() : call.apply(plain);
        }
        return open.<RawStateClient>map(plain::in)
                .switchIfEmpty(isRequired ? refusedInTurn() : Mono.just(plain))
                .flatMap(call);
    }

    private static <T> Mono<T> refusedInTurn() {
        return Mono.error(
                () -> new IllegalStateException(
                        "a write of StateClient cannot be part of the call of an actor (cure: keep the value in an ActorState; to let it happen whether or not the call succeeds, use StateClient.immediately())"));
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
    public Mono<Void> readThenWrite(Function<RawStateClient, Mono<Void>> calls) {
        return write(calls);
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
        return read(client -> client.get(request));
    }

    @Override
    public Mono<List<StoreGetResult>> getAll(List<StoreGet> requests, int parallelism) {
        return read(client -> client.getAll(requests, parallelism));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return write(client -> client.set(request));
    }

    @Override
    public Mono<Void> setAll(List<StoreSet> requests) {
        return write(client -> client.setAll(requests));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return write(client -> client.delete(request));
    }

    @Override
    public Mono<Void> deleteAll(List<StoreDelete> requests) {
        return write(client -> client.deleteAll(requests));
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, Map<String, String> metadata) {
        return write(client -> client.transact(operations, metadata));
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        return read(client -> client.query(query));
    }

    @Override
    public Mono<List<String>> keys(String beginning, int limit) {
        return read(client -> client.keys(beginning, limit));
    }

    @Override
    public Flux<String> scanKeys(String beginning) {
        return read(Mono::just).flatMapMany(client -> client.scanKeys(beginning));
    }
}
