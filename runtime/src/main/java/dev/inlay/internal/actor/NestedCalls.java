package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.Placement;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Routes a call that a turn of a moving actor makes to that actor, directly or through others. The new host waits for the end of the turn,
 * and the turn for the call, so the call goes to the previous host: it runs there if the actor is reentrant, and fails as a cycle otherwise.
 * Thread-safe.
 */
final class NestedCalls {

    private final Placement placement;
    private final ActiveActors actors;
    private final OutgoingActorCalls remote;

    NestedCalls(Placement placement, ActiveActors actors, OutgoingActorCalls remote) {
        this.placement = placement;
        this.actors = actors;
        this.remote = remote;
    }

    /**
     * Makes a call of an actor that placement does not locate in this instance. Completes empty if the previous host is not known or
     * refuses the call, which must then be routed again later.
     *
     * @param here makes the call in this instance while a condition holds
     * @return null if the call is not nested, or the actor is not moving from or to this instance
     */
    @Nullable Mono<InvokeResponse> call(
            ActorKey actor, InvokeRequest request, Function<BooleanSupplier, Mono<InvokeResponse>> here) {
        if (!actors.hosts(actor.type())) {
            return null;
        }
        String chain = request.headers().first(ActorRouter.CHAIN_HEADER);
        ActiveActor leaving = actors.find(actor);
        if (leaving != null && leaving.isEnding()) {
            boolean isNested = leaving.calls().depth(chain) > 0
                    || ActiveActors.cycle(leaving, TurnChain.of(request.headers())) != null;
            if (isNested) {
                return here.apply(() -> leaving.equals(actors.find(actor)));
            }
        }
        // Only the previous host knows which chain is running.
        boolean mayBeNested =
                (chain != null && actors.type(actor.type()).settings().maxCallDepth() > 0)
                        || TurnChain.of(request.headers()).names(actor);
        return mayBeNested && isArriving(actor) ? forward(actor, request) : null;
    }

    private boolean isArriving(ActorKey actor) {
        return placement.belongsHere(actor.type(), actor.id()) && placement.find(actor.type(), actor.id()) == null;
    }

    private Mono<InvokeResponse> forward(ActorKey actor, InvokeRequest request) {
        ActorLocation previous = placement.drainingHost(actor.type(), actor.id());
        if (previous == null) {
            return Mono.empty();
        }
        ActorApplications.Target target = ActorApplications.chosen(actor, request.headers());
        // It cannot wait either, because the turn there may be waiting for it.
        return !target.accepts(previous)
                ? Mono.error(ActorApplications.otherApplication(target, previous))
                : remote.invoke(previous.address(), previous.appId(), actor.type(), actor.id(), request)
                        .onErrorComplete(
                                error -> error instanceof PeerException failure && ActorRouter.isRefused(failure));
    }
}
