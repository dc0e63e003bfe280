package dev.inlay.internal.placement;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** One connection to a placement service. */
public interface PlacementSession {

    /** Follows the service until the connection ends. */
    Mono<Void> run(String address);

    /** Sends the types that this instance hosts. */
    void report();

    /** As {@link Placement#canWaitForTurns}. */
    default boolean canWaitForTurns() {
        return false;
    }

    /** The name of the host that reports this actor as draining; null if none does. */
    default @Nullable String drainingHost(String type, String id) {
        return null;
    }
}
