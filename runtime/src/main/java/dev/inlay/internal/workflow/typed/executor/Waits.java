package dev.inlay.internal.workflow.typed.executor;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** The waits of a workflow's code for a condition or a time. A reason to stop ends each of them with its exception. */
record Waits(Flow flow, RunParts parts) {

    void sleep(Duration duration) {
        lettingHandlersRun(() -> until(duration, () -> false, false));
    }

    void await(BooleanSupplier condition) {
        lettingHandlersRun(() -> {
            until(condition);
            return true;
        });
    }

    boolean await(Duration timeout, BooleanSupplier condition) {
        return lettingHandlersRun(() -> until(timeout, condition, true));
    }

    /** One of them may fulfil the condition. */
    private boolean lettingHandlersRun(BooleanSupplier wait) {
        flow.beforeChange();
        Branch branch = parts.branches().current();
        branch.awaitsCondition = true;
        try {
            return wait.getAsBoolean();
        } finally {
            branch.awaitsCondition = false;
        }
    }

    void until(BooleanSupplier condition) {
        flow.beforeStep();
        flow.checkIsNotContinuing();
        parts.cancellation().waitUnlessInterrupted(condition);
        afterWait(condition);
    }

    /** @param awaitsMessages whether the messages that have come before the timeout still count, although they wait for another handler */
    boolean until(Duration timeout, BooleanSupplier condition, boolean awaitsMessages) {
        flow.beforeStep();
        parts.branches().checkMayWait();
        flow.checkIsNotContinuing();
        if (holds(condition)) {
            return true;
        }
        Outcome fired = new Outcome();
        int timer = parts.tasks().timer(timeout, fired);
        parts.cancellation().waitUnlessInterrupted(() -> fired.isDone() || condition.getAsBoolean());
        parts.dispatcher().cancelTimer(timer);
        BooleanSupplier haveBegun = parts.branches().presentMessages();
        boolean isExtended = awaitsMessages && fired.isDone() && !haveBegun.getAsBoolean();
        if (isExtended) {
            parts.cancellation().waitUnlessInterrupted(() -> haveBegun.getAsBoolean() || condition.getAsBoolean());
        }
        afterWait(condition);
        return isExtended ? holds(condition) : !fired.isDone();
    }

    /** An update can still report what the {@code @Run} method has set just before it has failed. */
    private void afterWait(BooleanSupplier condition) {
        Branch branch = parts.branches().current();
        if (branch.isInterrupted() && !(branch.kind == Branch.Kind.HANDLER && holds(condition))) {
            parts.cancellation().throwIfInterrupted();
        }
    }

    private boolean holds(BooleanSupplier condition) {
        return parts.dispatcher().readOnly(condition::getAsBoolean);
    }
}
