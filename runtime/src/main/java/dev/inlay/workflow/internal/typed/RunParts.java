package dev.inlay.workflow.internal.typed;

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
        RunEnd end) {

    /** Stalls the run for an exception that its code has not expected. Returns what to throw. */
    Abort.Signal stall(Throwable cause) {
        abort.check();
        return abort.raise(new CodeError(cause, type).toStall());
    }
}
