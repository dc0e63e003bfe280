package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.FailureAnswers;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ChildWorkflowFailure;

/** The parts of the executor that the context, the tasks and the handlers of one run share. */
record RunParts(
        WorkflowClass type,
        Abort abort,
        Journal journal,
        ExecutorVersion version,
        Dispatcher dispatcher,
        Branches branches,
        Tasks tasks,
        Cancellation cancellation,
        RunEnd end,
        FailureAnswers failures,
        RunChecks checks) {

    /** Waits for the call. Returns its JSON, or throws its failure, or the cancellation that has caused that. */
    String resultOf(OpenCall call) {
        branches.waitFor(call.outcome());
        if (call.outcome().hasFailed()) {
            cancellation.throwIfInterrupted(call.isProtected(), call.outcome());
        }
        return jsonOf(call.outcome());
    }

    /** For an outcome that is done. Returns its JSON, or throws its failure. */
    String jsonOf(Outcome outcome) {
        try {
            return outcome.json();
        } catch (ActivityFailure | ChildWorkflowFailure failure) {
            checks.beforeThrowing(failure);
            throw failure;
        }
    }

    /** Stalls the run for an exception that its code has not expected. Returns what to throw. */
    Abort.Signal stall(Throwable cause) {
        abort.check();
        return abort.raise(new CodeError(cause, type).toStall());
    }
}
