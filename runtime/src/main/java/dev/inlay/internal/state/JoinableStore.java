package dev.inlay.internal.state;

import dev.inlay.state.StateStore;
import reactor.core.publisher.Mono;

/** A state store whose writes can be part of a transaction of the application. */
public interface JoinableStore {

    /** How a transaction relates to a store. */
    sealed interface Reach {

        /** @param store the store for one call in the transaction */
        record Joined(StateStore store) implements Reach {}

        /** The transaction is on the store's server, or may be, but cannot take the store's statements. */
        record Blocked(String cause, String cure) implements Reach {

            public static final Blocked OTHER_TABLE = new Blocked(
                    "that uses another database or schema of the store's server",
                    "give the store the application's database");
        }

        /** A call of the store is a remote call for the transaction. */
        record OtherServer() implements Reach {}
    }

    Mono<Reach> join(SqlTransaction transaction);
}
