package dev.inlay.internal.endpoint;

import org.jspecify.annotations.Nullable;

/**
 * Stops the runtime, and the process of a sidecar, on request of an API caller. The methods do not wait. Thread-safe.
 */
@FunctionalInterface
public interface Shutdown {

    /** The header or metadata that requests an immediate shutdown if it is {@code true}. */
    String FORCE = "dapr-force-shutdown";

    /** Starts a graceful shutdown. */
    void start();

    /** Stops immediately. An embedded runtime has no process to stop, so it shuts down gracefully. */
    default void force() {
        start();
    }

    /**
     * Shuts down gracefully or immediately.
     *
     * @param force the value of {@link #FORCE}; null if there is none
     */
    default void startOrForce(@Nullable String force) {
        if ("true".equalsIgnoreCase(force)) {
            force();
        } else {
            start();
        }
    }
}
