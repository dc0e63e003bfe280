package dev.inlay.internal.state;

import dev.inlay.state.StateClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Clients whose calls take part in the database transaction of their caller. The runtime itself never uses them.
 *
 * @param bean refuses a write in the call of an actor that is in no transaction
 * @param typed for repositories, which have no {@code immediately()}, and write at once in such a call, as those of JPA do
 */
public record TransactionalClients(StateClient bean, StateClient typed, RawStateClient raw) {

    /** A client of the state building block. */
    public interface Factory {
        TransactionalClients create(Transactions ofCaller);
    }

    /** Finds the transactions of a caller, without changing the thread. */
    public interface Transactions {

        /**
         * Those that a subscriber on this thread is in, in the order of preference. Empty outside a transaction, and an empty list in a
         * transaction of an unknown database. Null if it is known at once that there is none.
         */
        @Nullable Mono<List<SqlTransaction>> of(ContextView subscriber);
    }
}
