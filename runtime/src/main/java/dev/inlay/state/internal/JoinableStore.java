package dev.inlay.state.internal;

import dev.inlay.state.StateStore;
import reactor.core.publisher.Mono;

/** A state store whose statements can run in a transaction of the application. */
public interface JoinableStore {

    /** This store for one call in the transaction. Empty if the transaction would not reach the store's table. */
    Mono<StateStore> join(SqlTransaction transaction);
}
