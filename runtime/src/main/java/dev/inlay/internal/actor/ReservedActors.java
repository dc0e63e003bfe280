package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.placement.Placement;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Gives the runtime the actor types that {@link Actors} refuses to applications. */
public record ReservedActors(
        AppIdentity self, Placement placement, ActiveActors active, ActorRouter router, ActorStates states)
        implements RuntimeActors {

    @Override
    public void checkAvailable() {
        if (placement == DisabledPlacement.INSTANCE) {
            throw InlayException.of(ActorError.NO_PLACEMENT);
        }
        if (!states.isConfigured()) {
            throw InlayException.of(ActorError.NO_STATE_STORE);
        }
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return router.call(actor, withCaller(request));
    }

    @Override
    public Mono<InvokeResponse> invokeRemoteOnce(ActorKey actor, InvokeRequest request) {
        return router.streams().callRemoteOnce(actor, withCaller(request));
    }

    @Override
    public Flux<InvokeResponse> follow(ActorKey actor, Supplier<InvokeRequest> request) {
        return router.streams().follow(actor, () -> withCaller(request.get()));
    }

    @Override
    public Flux<InvokeResponse> stream(ActorKey actor, Supplier<InvokeRequest> request) {
        return router.streams().once(actor, () -> withCaller(request.get()));
    }

    private InvokeRequest withCaller(InvokeRequest request) {
        return request.withHeaders(CallerHeaders.withCaller(request.headers(), self));
    }

    @Override
    public Mono<Boolean> hasHost(ActorKey actor) {
        return Mono.defer(() -> placement.find(actor.type(), actor.id()) != null
                ? Mono.just(true)
                : placement.locate(actor.type(), actor.id()).hasElement());
    }

    @Override
    public boolean isHere(ActorKey actor) {
        return placement.belongsHere(actor.type(), actor.id());
    }

    @Override
    public boolean areShared() {
        return placement.isShared();
    }

    @Override
    public int placementEpoch() {
        return placement.epoch();
    }

    @Override
    public Mono<Void> nextPlacementChange() {
        return placement.nextChange();
    }

    @Override
    public Mono<Map<String, StoredValue>> peek(ActorKey actor, List<String> keys) {
        return states.get(actor, keys, null);
    }

    @Override
    public FencedState stateOf(ActorKey actor) {
        ActiveActor activation = active.find(actor);
        if (activation == null) {
            throw new ActorMovedException();
        }
        return new State(activation, active, states);
    }

    private record State(ActiveActor activation, ActiveActors active, ActorStates states) implements FencedState {

        @Override
        public String activationId() {
            return activation.activationId();
        }

        @Override
        public Mono<Boolean> canCompare(String key) {
            return states.canCompare(activation.key(), key);
        }

        @Override
        public Mono<Void> compareAndWrite(
                List<StateChange> changes, List<ExpectedValue> expected, Supplier<@Nullable StateValue> fence) {
            return states.compareAndWrite(activation.key(), changes, expected, fence);
        }

        @Override
        public Mono<Map<String, StoredValue>> read(List<String> keys) {
            return states.claim(activation).then(states.get(activation.key(), keys, null));
        }

        @Override
        public Mono<Void> write(List<StateChange> changes) {
            return states.changeOrFail(activation, changes);
        }

        @Override
        public Mono<Integer> maxChanges() {
            // One is left for the fence.
            return states.maxTransactionSize().map(size -> size - 1);
        }

        @Override
        public void holds(long bytes) {
            activation.fence().hasState(bytes > 0);
            activation.footprint().valueHas("", (int) Math.min(bytes, Integer.MAX_VALUE));
        }

        @Override
        public void expectCallAt(long nanoTime) {
            activation.expectCallAt(nanoTime);
        }

        @Override
        public void end() {
            active.deactivate(activation).subscribe();
        }

        @Override
        public void endIfUnused(Runnable whenUnused) {
            if (activation.calls().closeIfUnusedOrNotify(whenUnused)) {
                end();
            }
        }
    }
}
