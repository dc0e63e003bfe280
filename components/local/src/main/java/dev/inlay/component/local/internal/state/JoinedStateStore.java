package dev.inlay.component.local.internal.state;

import dev.inlay.internal.state.SqlTransaction;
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
import java.util.List;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An {@link InMemoryStateStore} for one call in a transaction of the application. Others see its writes before the commit. */
record JoinedStateStore(InMemoryStateStore store, SqlTransaction transaction) implements StateStore {

    @Override
    public Set<StateFeature> features() {
        return store.features();
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return store.get(request);
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        return store.keysLike(pattern);
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        return store.query(query);
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return transact(List.of(request));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return transact(List.of(request));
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
        return Mono.fromSupplier(() -> store.changeWithUndo(operations, expected))
                .flatMap(transaction::afterRollback);
    }
}
