package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import java.util.stream.Stream;

/** An exception that the code of a workflow has not expected. */
record CodeError(Throwable cause, WorkflowClass type) {

    /** Its description names the line of the workflow's class, and it carries the stack trace for the log. */
    StuckException toStall() {
        String place = Stream.of(cause.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(type.type().getName()))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return new StuckException(
                StuckReason.CODE_ERROR,
                "its code has thrown " + cause.getClass().getSimpleName() + place + ": " + Failures.messageOf(cause)
                        + " (cure: deploy a fix; to fail a workflow, throw a WorkflowFailure)",
                cause);
    }
}
