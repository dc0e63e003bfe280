package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.SideEffect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The states of an {@link Activation}. It reads its mailbox only while it is ready, so it has one read or write at a time. */
sealed interface State {

    State READY = new Ready();

    record Unloaded() implements State {}

    record Loading() implements State {}

    record Ready() implements State {}

    /** Creates the recovery reminder that the next state needs. */
    record Arming(State next) implements State {}

    /**
     * @param events how many of the accepted events the write stores
     * @param sideEffects begin after the write
     */
    record Committing(Command.Write write, int events, List<SideEffect> sideEffects) implements State {
        Committing(Commit commit, int events, List<SideEffect> sideEffects) {
            this(new Command.Write(commit, false), events, sideEffects);
        }
    }

    /** Checks by a read that the state is current, before a reply or before it repeats the side effects. */
    record Verifying(@Nullable SideEffect lostTimer, List<SideEffect> sideEffects) implements State {}

    /**
     * Fences whoever has created the reminder that has fired, and then takes over the side effects.
     *
     * @param isRecovery whether that is the recovery reminder of another activation
     */
    record TakingOver(boolean isRecovery, boolean repairsIndex, List<SideEffect> sideEffects) implements State {}

    record Purging(boolean isByRetention) implements State {}

    /** Refuses every message, so that its sender tries the next activation. */
    record Closed(Throwable refusal) implements State {}
}
