package dev.inlay;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentStatus;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.peer.PeerAddress;
import dev.inlay.secret.SecretClient;
import dev.inlay.state.StateClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The runtime of one application. The starter starts and stops it.
 *
 * <p>Thread-safe. Clients can be used from the beginning: calls wait until their component is ready.
 */
public interface InlayRuntime {

    /** The app id and the namespace. */
    AppIdentity app();

    /**
     * Initializes the components in the background. Completes when all are ready; fails with the first one that does
     * not become ready, unless its manifest says {@code ignoreErrors}.
     */
    Mono<Void> start();

    /** Waits for the work in progress within the grace period, and closes the components in reverse order. */
    Mono<Void> stop();

    /**
     * The client of a building block.
     *
     * @param type its interface, as {@code StateClient}
     * @throws IllegalArgumentException if there is no client of this type
     */
    <T> T client(Class<T> type);

    /** The client of the default state store. */
    default StateClient state() {
        return client(StateClient.class);
    }

    /** The client of service invocation. */
    default InvokeClient invoke() {
        return client(InvokeClient.class);
    }

    /** The client of the secret stores, within the scopes of the Configuration. */
    default SecretClient secrets() {
        return client(SecretClient.class);
    }

    /** The status of the components, in the order of their manifests. */
    List<ComponentStatus> components();

    /** Checks whether a component's backing service responds. Fails if it does not. */
    Mono<Void> ping(String component);

    /** Whether {@link #start} has completed and, if the instance accepts calls, the internal port is open. */
    boolean isReady();

    /** The address for other instances; null if the internal port is closed. */
    @Nullable PeerAddress internalAddress();
}
