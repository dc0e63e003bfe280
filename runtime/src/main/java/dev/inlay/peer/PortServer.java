package dev.inlay.peer;

import dev.inlay.annotation.InternalApi;
import java.time.Duration;
import reactor.core.publisher.Mono;

/** The server of the internal port. */
@InternalApi
public interface PortServer {

    /** Listens, and emits the port. */
    Mono<Integer> start();

    /** Lets the calls in progress finish within the period, and closes the port. */
    Mono<Void> stop(Duration gracePeriod);
}
