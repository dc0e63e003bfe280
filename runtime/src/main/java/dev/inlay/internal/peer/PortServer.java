package dev.inlay.internal.peer;

import java.time.Duration;
import reactor.core.publisher.Mono;

/** The server of the internal port. */
public interface PortServer {

    /** Listens, and emits the port. */
    Mono<Integer> start();

    /** Lets the calls in progress finish within the period, and closes the port. */
    Mono<Void> stop(Duration gracePeriod);
}
