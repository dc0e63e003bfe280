package dev.inlay.peer.internal;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import reactor.core.publisher.Flux;

/** Calls methods of actors in other instances that have a stream of responses. Thread-safe and non-blocking. */
public interface OutgoingActorStreams {

    /**
     * One attempt, which fails with a {@link dev.inlay.peer.PeerException}. A slow subscriber gets only the latest response.
     *
     * @param request has no body
     */
    Flux<InvokeResponse> stream(PeerAddress address, String appId, String type, String id, InvokeRequest request);
}
