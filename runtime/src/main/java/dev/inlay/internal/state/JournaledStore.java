package dev.inlay.internal.state;

import reactor.core.publisher.Mono;

/** A state store in which a crash can leave a committed transaction of an actor partly applied, until the actor is activated again. */
public interface JournaledStore {

    /** Applies the rest of each such transaction whose fence begins with a prefix. Safe while other instances use the store. */
    Mono<Void> finishTransactions(String prefix);
}
