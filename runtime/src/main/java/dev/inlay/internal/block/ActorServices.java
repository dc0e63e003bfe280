package dev.inlay.internal.block;

import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.placement.Placement;
import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What only the building block for actors gets from its runtime.
 *
 * @param placement finds the instances of actors; null if actors are disabled
 * @param placementTimeout how long a step of a change of placement may take
 * @param defaultStore the component name of the state store if no manifest names one; null for none
 * @param remote calls actors in other instances
 * @param self returns the internal port of this instance, or port 0 if it is closed
 * @param readiness is not ready until the placement service knows the actors of this instance
 */
public record ActorServices(
        @Nullable Placement placement,
        Duration placementTimeout,
        @Nullable String defaultStore,
        OutgoingActorCalls remote,
        Supplier<PeerAddress> self,
        Readiness readiness) {}
