package dev.inlay.internal.state;

import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.state.JoinableStore.Reach;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.state.StateStore;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The transactions that the caller of a store is in.
 *
 * @param known in the order of preference; empty if the database of the transaction is unknown
 */
record OpenTransactions(List<SqlTransaction> known) {

    private static final Reach.Blocked UNKNOWN = new Reach.Blocked(
            "Inlay does not know its database",
            "use a transaction manager that is a bean and has a DataSource or a ConnectionFactory");

    /**
     * The store for one call in the first transaction that reaches it. Empty if the call is to be made outside of them. Stays on the
     * thread of a JDBC transaction.
     */
    Mono<StateStore> join(ComponentHandle<StateStore> handle, boolean isWrite) {
        boolean isInProcess = InProcessStores.has(handle.context().type());
        if (known.isEmpty()) {
            return handle.whenReady()
                    .filter(store -> isWrite && store instanceof JoinableStore && !isInProcess)
                    .flatMap(store -> refuse(UNKNOWN));
        }
        return Mono.justOrEmpty(handle.ifReady())
                .switchIfEmpty(Mono.defer(() -> known.getFirst().await(handle.whenReady())))
                .ofType(JoinableStore.class)
                .flatMapMany(store -> Flux.fromIterable(known).concatMap(store::join, 0))
                .takeUntil(Reach.Joined.class::isInstance)
                .reduce((earlier, later) -> later instanceof Reach.OtherServer ? earlier : later)
                .flatMap(reach -> switch (reach) {
                    case Reach.Joined joined -> Mono.just(joined.store());
                    case Reach.Blocked blocked when isWrite -> refuse(blocked);
                    case Reach.Blocked _, Reach.OtherServer _ -> Mono.empty();
                });
    }

    private static Mono<StateStore> refuse(Reach.Blocked blocked) {
        return Mono.error(CallerErrors.cannotJoinTransaction(
                "a write of state", blocked.cause(), blocked.cure(), "StateClient.immediately()"));
    }
}
