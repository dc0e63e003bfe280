package dev.inlay.peer;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.internal.ActorCallEncoding;
import dev.inlay.peer.internal.EncodedCallHandler;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Receives the calls that other instances make to actors of this one. They fail with an {@link dev.inlay.error.InlayException},
 * also if the actor is in another instance: calls are never forwarded twice. Thread-safe.
 */
@InternalApi
public interface IncomingActorCalls {

    /** Calls a method of an actor. */
    Mono<InvokeResponse> invoke(String type, String id, InvokeRequest request);

    /** Delivers a reminder. */
    Mono<Void> remind(ActorReminder reminder);

    /** Serves the calls that other instances of an application make with {@link OutgoingActorCalls#encoded}. */
    static EncodedCallHandler encoded(
            AppIdentity app, Supplier<IncomingActorCalls> actors, ActorCallEncoding encoding) {
        return new EncodedActorService(app, actors, encoding);
    }
}
