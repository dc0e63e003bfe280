package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/** The host of an actor type that is reserved for the runtime. A call from another instance has caller headers only if it is authenticated. */
public interface RuntimeHost extends ActorHost {

    /** Calls a method with a stream of responses. It has no turn, and does not activate the actor. */
    Flux<InvokeResponse> stream(ActorKey actor, InvokeRequest request);

    /** Whether an ordinary call of a method gets the first response of {@link #stream}, and so has no turn either. */
    default boolean needsNoTurn(String method) {
        return false;
    }

    /**
     * Throws an exception if this instance must not pass reminders on to the host.
     *
     * @param sender null if it is not authenticated
     */
    void checkReminderFrom(@Nullable AppIdentity sender);
}
