package dev.inlay.peer;

import dev.inlay.annotation.InternalApi;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.internal.ActorCallEncoding;
import dev.inlay.peer.internal.EncodedCalls;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls actors in other instances. Each call is one attempt to a given address. Thread-safe and non-blocking. */
@InternalApi
public interface OutgoingActorCalls {

    /**
     * Calls a method of an actor.
     *
     * @param address the instance where the actor is
     * @param appId its app id
     * @return fails with {@link PeerException} if there is no response
     */
    Mono<InvokeResponse> invoke(PeerAddress address, String appId, String type, String id, InvokeRequest request);

    /**
     * Delivers a reminder.
     *
     * @param address the instance where the actor is
     * @param appId its app id
     * @return fails with {@link PeerException}
     */
    Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder);

    /**
     * Calls a method with a stream of responses. A slow subscriber gets only the latest response.
     *
     * @param request has no body
     */
    default Flux<InvokeResponse> stream(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return Flux.error(new UnsupportedOperationException("these calls of actors have no streams"));
    }

    /** Makes the calls as bytes, which {@link IncomingActorCalls#encoded} serves. */
    static OutgoingActorCalls encoded(EncodedCalls transport, ActorCallEncoding encoding) {
        return new EncodedActorCalls(transport, encoding);
    }
}
