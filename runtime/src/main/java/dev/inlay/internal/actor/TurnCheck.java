package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.message.MessageHeaders;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

/**
 * What a request for the state of an actor says about the turn that it comes from.
 *
 * @param turnId null if it names no turn
 * @param activationId null if it names no activation
 */
record TurnCheck(@Nullable String turnId, @Nullable String activationId) {

    /** Applications name their turn in headers, objects of this process in the context. */
    static TurnCheck of(ActorKey actor, MessageHeaders headers, ContextView context) {
        Turn own = context.getOrDefault(Turn.class, null);
        if (own != null && own.actor().key().equals(actor)) {
            return new TurnCheck(own.id(), null);
        }
        String activationId = headers.first(Turn.ACTIVATION_HEADER);
        return new TurnCheck(
                TurnChain.of(headers).lastTurnId(),
                activationId == null || activationId.isEmpty() ? null : activationId);
    }

    boolean isAnonymous() {
        return turnId == null && activationId == null;
    }

    /**
     * Whether the request may change the state. If it names a running turn, that turn is {@linkplain Turn#identified identified}.
     *
     * @param isHeld whether the application still works on a turn of an earlier activation
     */
    boolean admit(ActiveActor actor, boolean isHeld) {
        if (actor.isRevoked() || (activationId != null && !activationId.equals(actor.activationId()))) {
            return false;
        }
        if (isAnonymous()) {
            // As in Dapr, it needs no turn.
            return !isHeld;
        }
        Turn turn = turnId == null ? actor.onlyTurn() : actor.turn(turnId);
        if (turn != null) {
            turn.identified();
            return true;
        }
        // The application can save when it deactivates the actor.
        return turnId == null && (actor.hasTurns() || actor.isEnding());
    }
}
