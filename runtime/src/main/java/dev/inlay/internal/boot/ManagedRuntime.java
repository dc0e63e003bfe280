package dev.inlay.internal.boot;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.Shutdown;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A runtime as the starter and the sidecar see it. The lifecycle methods are called once, in this order: {@link #start},
 * {@link #serve}, {@link #startInbound}, {@link #stopInbound}, {@link #stopServing}, {@link #stop}. The methods that stop
 * include those before them, and can be called again.
 */
public interface ManagedRuntime extends InlayRuntime {

    /** Also for a decorator of the application, which passes {@link #client} on. */
    static ManagedRuntime of(InlayRuntime runtime) {
        return runtime instanceof ManagedRuntime managed ? managed : runtime.client(ManagedRuntime.class);
    }

    /**
     * Opens the internal port for calls of other instances, and registers this instance with name resolution.
     *
     * @param channel calls the application; null if it cannot be called, then callers get an error
     */
    Mono<Void> serve(@Nullable AppChannel channel);

    /**
     * Allows the building blocks to call the application whenever it is healthy: subscriptions, input bindings, jobs,
     * actors. Must be called after {@link #serve}, or without it if the application is only called within this process.
     * Completes when they have started, or immediately if the application is not healthy yet. Only the first call has an
     * effect.
     */
    Mono<Void> startInbound(AppHealth health);

    /**
     * Permanently stops the building blocks' calls to the application, and completes when those in progress have ended.
     * Everything else continues.
     */
    Mono<Void> stopInbound();

    /**
     * The first part of {@link #stopServing}: closes the internal port, stops events and jobs, moves actors to other instances, and
     * waits for the work in progress within the grace period. Actors that no other instance hosts stay, so that the application can
     * finish its own requests.
     */
    Mono<Void> drain();

    /**
     * Unregisters this instance, waits for calls in progress within the grace period, and closes the internal port.
     * Includes {@link #stopInbound}.
     */
    Mono<Void> stopServing();

    /**
     * Between two tests, deactivates all actors, closes the circuit breakers, and reads the jobs again. No call may be in progress.
     *
     * @param restore changes the stores, when the actors have ended
     */
    Mono<Void> reset(Mono<Void> restore);

    /**
     * The backend of the HTTP and gRPC APIs.
     *
     * @param shutdown stops the runtime, and the process of a sidecar
     */
    ApiBackend api(Shutdown shutdown);

    /** What this instance knows about its cluster; null if it is not to form one. */
    @Nullable ClusterStatus clusterStatus();

    /**
     * Says that another instance of this application runs actors and jobs without a cluster or a control plane, with the cure; null if none
     * is known to.
     */
    @Nullable String secondInstanceWarning();
}
