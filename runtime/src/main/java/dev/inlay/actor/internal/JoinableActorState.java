package dev.inlay.actor.internal;

import dev.inlay.state.JoinedSave;
import dev.inlay.state.internal.SqlTransaction;
import java.util.List;
import reactor.core.publisher.Mono;

/** A client of actors whose changes of state can be part of a transaction of the application. */
public interface JoinableActorState {

    /** See {@link dev.inlay.state.ActorStateAccess#join}. */
    Mono<JoinedSave> join(List<SqlTransaction> open);
}
