package dev.inlay.internal.network.api;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import reactor.core.publisher.Mono;

/** A server of the API. Thread-safe. */
public interface ApiServer {

    /** Opens the ports. Fails with a message that contains the address if that is not possible. */
    Mono<Void> start();

    /** The addresses; empty if the server is not running. */
    List<SocketAddress> addresses();

    /** Rejects new requests, and waits for those in progress. Cancels them after the grace period. */
    Mono<Void> stop(Duration gracePeriod);
}
