package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import org.jspecify.annotations.Nullable;

/** What is known of an observed call of an actor, on both sides. */
interface ActorCallContext {

    String actorType();

    String actorId();

    /** The request; its method is the actor's. */
    InvokeRequest request();

    /** The response; null if there is none yet, or at all. */
    @Nullable InvokeResponse response();

    /** The actor as Dapr's spans name it. */
    default String actorName() {
        return actorType() + "." + actorId();
    }
}
