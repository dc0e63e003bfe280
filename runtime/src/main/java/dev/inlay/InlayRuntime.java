package dev.inlay;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.Shutdown;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.peer.PeerAddress;
import dev.inlay.secret.SecretClient;
import dev.inlay.state.StateClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The runtime of one application. The lifecycle methods are called once, in this order: {@link #start},
 * {@link #serve}, {@link #startInbound}, {@link #stopInbound}, {@link #stopServing}, {@link #stop}. The methods that stop
 * include those before them, and can be called again.
 *
 * <p>Thread-safe. Clients can be used from the beginning: calls wait until their component is ready.
 */
public interface InlayRuntime {

    AppIdentity app();

    /**
     * Initializes the components in the background. Completes when all are ready; fails with the first one that does
     * not become ready, unless its manifest says {@code ignoreErrors}.
     */
    Mono<Void> start();

    /**
     * Opens the internal port for calls of other instances, and registers this instance with name resolution.
     *
     * @param channel calls the application; null if it cannot be called, then callers get an error
     */
    @InternalApi
    Mono<Void> serve(@Nullable AppChannel channel);

    /**
     * Allows the building blocks to call the application whenever it is healthy: subscriptions, input bindings, jobs,
     * actors. Must be called after {@link #serve}, or without it if the application is only called within this process.
     * Completes when they have started, or immediately if the application is not healthy yet. Only the first call has an
     * effect.
     */
    @InternalApi
    Mono<Void> startInbound(AppHealth health);

    /**
     * Permanently stops the building blocks' calls to the application, and completes when those in progress have ended.
     * Everything else continues.
     */
    @InternalApi
    Mono<Void> stopInbound();

    /**
     * The first part of {@link #stopServing}: closes the internal port, stops events and jobs, moves actors to other instances, and
     * waits for the work in progress within the grace period. Actors that no other instance hosts stay, so that the application can
     * finish its own requests.
     */
    @InternalApi
    default Mono<Void> drain() {
        return stopServing();
    }

    /**
     * Unregisters this instance, waits for calls in progress within the grace period, and closes the internal port.
     * Includes {@link #stopInbound}.
     */
    @InternalApi
    Mono<Void> stopServing();

    /** Closes the components in reverse order. Includes {@link #stopServing}. */
    Mono<Void> stop();

    /**
     * Between two tests, deactivates all actors, closes the circuit breakers, and reads the jobs again. No call may be in progress.
     *
     * @param restore changes the stores, when the actors have ended
     */
    @InternalApi
    default Mono<Void> reset(Mono<Void> restore) {
        return Mono.error(new UnsupportedOperationException("this runtime cannot be reset"));
    }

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

    default InvokeClient invoke() {
        return client(InvokeClient.class);
    }

    /** The client of the secret stores, within the scopes of the Configuration. */
    default SecretClient secrets() {
        return client(SecretClient.class);
    }

    /**
     * The backend of the HTTP and gRPC APIs.
     *
     * @param shutdown stops the runtime, and the process of a sidecar
     */
    @InternalApi
    ApiBackend api(Shutdown shutdown);

    /** The status of the components, in the order of their manifests. */
    List<ComponentStatus> components();

    /** Checks whether a component's backing service responds. Fails if it does not. */
    Mono<Void> ping(String component);

    /** Whether {@link #start} has completed and, if {@link #serve} was called, the internal port is open. */
    boolean isReady();

    /** What this instance knows about its cluster; null if it is not to form one. */
    @InternalApi
    default @Nullable ClusterStatus clusterStatus() {
        return null;
    }

    /**
     * Says that another instance of this application runs actors and jobs without a cluster or a control plane, with the cure; null if none
     * is known to.
     */
    @InternalApi
    default @Nullable String secondInstanceWarning() {
        return null;
    }

    /** The address for other instances; null if the internal port is closed. */
    @Nullable PeerAddress internalAddress();
}
