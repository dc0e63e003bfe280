package dev.inlay.state.internal;

import dev.inlay.state.RawStateClient;
import dev.inlay.state.StateClient;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * Clients whose calls take part in the database transaction of their caller. The runtime itself never uses them.
 *
 * @param bean refuses a write in the call of an actor that is in no transaction
 * @param typed for repositories, which have no {@code immediately()}, and write at once in such a call, as those of JPA do
 */
public record TransactionalClients(StateClient bean, StateClient typed, RawStateClient raw) {

    /** A client of the state building block. */
    public interface Factory {

        /**
         * @param ofCaller the transactions that its subscriber is in, in the order of preference. It is empty outside a transaction, and
         *     has an empty list in a transaction of an unknown database. It must not change the thread
         */
        TransactionalClients create(Mono<List<SqlTransaction>> ofCaller);
    }
}
