package dev.inlay.internal.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Receives the calls that other instances make to actors of this one. They fail with an {@link dev.inlay.error.InlayException},
 * also if the actor is in another instance: calls are never forwarded twice. Thread-safe.
 */
public interface IncomingActorCalls {

    /** Calls a method of an actor. */
    Mono<InvokeResponse> invoke(String type, String id, InvokeRequest request);

    /** Delivers a reminder. */
    Mono<Void> remind(ActorReminder reminder);

    /** Serves a request that another instance of this application has made with {@link OutgoingActorCalls#encoded}. A failure is a response. */
    default Flux<byte[]> serveEncoded(AppIdentity app, byte[] request, int maxBodySize) {
        return new EncodedActorService(app, this, maxBodySize).serve(request);
    }
}
