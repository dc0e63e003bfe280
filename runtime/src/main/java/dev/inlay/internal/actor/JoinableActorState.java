package dev.inlay.internal.actor;

import dev.inlay.internal.state.JoinedSave;
import dev.inlay.internal.state.SqlTransaction;
import java.util.List;
import reactor.core.publisher.Mono;

/** A client of actors whose changes of state can be part of a transaction of the application. */
public interface JoinableActorState {

    /** See {@link dev.inlay.internal.state.ActorStateAccess#join}. */
    Mono<JoinedSave> join(List<SqlTransaction> open);
}
