package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.history.NewEvents;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.Signal;

/**
 * Decides about a message that comes when its run is about to end. Its method runs on trial, because the step is not stored yet. If the message could
 * not have its effect, the step is taken again without it, and the sender is refused. A signal that is already acknowledged runs to its end instead.
 * Only for the code of the workflow.
 */
final class LateMessages {

    private final RunParts parts;
    private NewEvents step = NewEvents.none();
    private boolean hasRunMethodReturned;

    LateMessages(RunParts parts) {
        this.parts = parts;
    }

    void beginStep(NewEvents added) {
        step = added;
    }

    void runMethodHasReturned() {
        hasRunMethodReturned = true;
    }

    /**
     * Starts the method of a message.
     *
     * @param isOvertaken whether the message was accepted before a cancellation or a failure, which therefore stops it like a method that has begun
     * @return false for an update that must be rejected
     */
    boolean start(HistoryEvent message, WorkflowClass.Handler handler, boolean isOvertaken, Runnable method) {
        Branches branches = parts.branches();
        Cancellation cancellation = parts.cancellation();
        boolean isSignal = handler.kind() == Signal.class;
        boolean isForbidden = cancellation.forbidsWork();
        boolean isProtected =
                isSignal && parts.version().isThird() && !isOvertaken && (isForbidden || cancellation.isEnding());
        // Only code that awaits a condition could still see a changed field.
        boolean isUnread = hasRunMethodReturned && !cancellation.isEnding() && !branches.awaitsCondition();
        long changes = parts.dispatcher().changes();

        Branch branch = new Branch(Branch.Kind.HANDLER, branches.root, handler, isProtected);
        cancellation.beforeHandler();
        if (isOvertaken) {
            cancellation.passOnToOvertaken(branch);
        } else if (!isProtected) {
            cancellation.passOnTo(branch);
        }
        branches.start(branch, method);

        boolean hasSteps = parts.dispatcher().changes() != changes;
        boolean isInVain = isUnread && !hasSteps && !parts.journal().isReplaying();
        boolean isRefused = isSignal && isInVain;
        if (isRefused || (isProtected && isForbidden && cancellation.wouldStop(branch))) {
            refuseIfPossible(message);
        }
        return isSignal || !isInVain;
    }

    /** Returns only if the signal is acknowledged. */
    void refuseIfPossible(HistoryEvent signal) {
        if (!parts.journal().isReplaying() && step.canRefuse(signal)) {
            step.corrections().refused().add(signal);
            throw parts.abort().raise(new Branches.Restart());
        }
    }
}
