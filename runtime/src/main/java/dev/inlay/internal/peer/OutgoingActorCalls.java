package dev.inlay.internal.peer;

import dev.inlay.codec.JsonCodec;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.peer.PeerException;
import java.util.function.BiFunction;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls actors in other instances. Each call is one attempt to a given address. Thread-safe and non-blocking. */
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

    /**
     * Makes the calls as bytes, for {@link IncomingActorCalls#serveEncoded}. Both functions fail with a {@link
     * dev.inlay.app.NoResponseException} if there is no response.
     */
    static OutgoingActorCalls encoded(
            BiFunction<PeerAddress, byte[], Mono<byte[]>> calls,
            BiFunction<PeerAddress, byte[], Flux<byte[]>> streams,
            JsonCodec json,
            int maxBodySize) {
        return new EncodedActorCalls(calls, streams, json, maxBodySize);
    }
}
