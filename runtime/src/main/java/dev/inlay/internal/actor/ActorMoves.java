package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.placement.MemberPlacement;
import dev.inlay.internal.placement.Placement;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Deactivates the actors that placement moves to other instances. If they move because another host has joined, this instance is in no
 * hurry: a busy actor stays until its turn has ended, and only the calls of that actor wait at the new host. Thread-safe.
 */
public final class ActorMoves implements Placement.MoveListener {

    /** A new host that runs daprd does not forward {@link NestedCalls}, so a reentrant chain may be waiting for itself. */
    private static final Duration MAX_REENTRANT_STAY = Duration.ofMinutes(2);

    private final Placement placement;
    private final ActorHosting hosting;
    private final ActiveActors active;
    private final TimeSource time;

    public ActorMoves(Placement placement, ActorHosting hosting, ActiveActors active, TimeSource time) {
        this.placement = placement;
        this.hosting = hosting;
        this.active = active;
        this.time = time;
    }

    @Override
    public Mono<Void> moved(Set<String> types, boolean isConnected) {
        long start = time.nanoTime();
        return isConnected
                ? active.deactivateMoved(
                        actor -> types.contains(actor.type()) && hasMoved(actor), actor -> mayStay(actor, start))
                : active.cancelAll();
    }

    private boolean mayStay(ActiveActor actor, long movedAt) {
        ActorType type = actor.settings();
        // Zero stands for drainRebalancedActors: false, too.
        if (!placement.canWaitForTurns() || type.drainTimeout().isZero()) {
            return false;
        }
        // Dapr defines what drainOngoingCallTimeout means under a placement service.
        boolean followsDapr = !actor.host().isInProcess() && !(placement instanceof MemberPlacement);
        boolean isOverdue = type.maxCallDepth() > 0 && time.since(movedAt).compareTo(MAX_REENTRANT_STAY) >= 0;
        return !followsDapr && !isOverdue && hosting.available().contains(type.name());
    }

    @Override
    public @Nullable Set<Map.Entry<String, String>> draining(int limit) {
        // A call that races with a move can leave an activation that never runs, and for which nobody must wait.
        Set<Map.Entry<String, String>> actors = active.ending()
                .filter(this::hasMoved)
                .limit(limit + 1L)
                .map(actor -> Map.entry(actor.type(), actor.id()))
                .collect(Collectors.toSet());
        return actors.size() > limit ? null : actors;
    }

    private boolean hasMoved(ActorKey actor) {
        return !placement.belongsHere(actor.type(), actor.id());
    }
}
