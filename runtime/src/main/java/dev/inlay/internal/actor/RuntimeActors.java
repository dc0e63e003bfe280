package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls and state of the actor types that are reserved for the runtime. Thread-safe. */
public interface RuntimeActors {

    /** Fails with the reason if this instance has no placement, or no state store for actors. */
    void checkAvailable();

    /** Calls a method of an actor, wherever it is. */
    Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request);

    /** One attempt of a call of an actor in another instance. Fails at once if placement names no such instance now. */
    Mono<InvokeResponse> invokeRemoteOnce(ActorKey actor, InvokeRequest request);

    /**
     * The responses to a call of {@link RuntimeHost#stream}, from each instance that has the actor in turn. Never ends, and never fails.
     *
     * @param request is asked for each attempt
     */
    Flux<InvokeResponse> follow(ActorKey actor, Supplier<InvokeRequest> request);

    /** The responses to one such call, from the instance that has the actor now. Fails if no instance hosts its type. */
    Flux<InvokeResponse> stream(ActorKey actor, Supplier<InvokeRequest> request);

    /** Whether any instance hosts the type of an actor. Waits while that is not known. */
    Mono<Boolean> hasHost(ActorKey actor);

    /** Whether placement has the actor in this instance. */
    boolean isHere(ActorKey actor);

    /** Whether other instances can host actors, too. */
    boolean areShared();

    /** A number that changes when actors may have moved. */
    int placementEpoch();

    /** Completes when actors may have moved since the call of this method. */
    Mono<Void> nextPlacementChange();

    /** Reads values of an actor of this application without activating it. They can change at any time. */
    Mono<Map<String, StoredValue>> peek(ActorKey actor, List<String> keys);

    /** To be called in a turn of the actor. */
    FencedState stateOf(ActorKey actor);
}
