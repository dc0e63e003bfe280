package dev.inlay.internal.actor;

import dev.inlay.internal.pubsub.TurnMessages;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.pubsub.PublishRequest;
import java.util.List;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;

/** What {@link TurnMessages#of} returns in the outermost call of an actor that has a proxy, and so may have a transaction. */
public interface JoinableTurn extends Consumer<PublishRequest> {

    /** Whether the turn may have anything to save. */
    boolean mayHaveChanges();

    /**
     * Saves the changes of the turn in the transaction of its method, which has returned. Does nothing if the state of actors is in another
     * database. A failure must roll the transaction back.
     *
     * @param open not empty
     */
    Mono<Void> saveIn(List<SqlTransaction> open);
}
