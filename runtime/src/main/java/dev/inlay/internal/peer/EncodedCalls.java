package dev.inlay.internal.peer;

import dev.inlay.peer.PeerAddress;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Carries calls as bytes to the {@link EncodedCallHandler} of another instance. Each call is one attempt, and fails with a {@link
 * dev.inlay.app.NoResponseException} if there is no response. Thread-safe and non-blocking.
 */
public interface EncodedCalls {

    Mono<byte[]> call(PeerAddress callee, byte[] request);

    /** A slow subscriber gets only the latest response. */
    Flux<byte[]> stream(PeerAddress callee, byte[] request);
}
