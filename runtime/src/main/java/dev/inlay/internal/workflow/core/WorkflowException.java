package dev.inlay.internal.workflow.core;

import org.jspecify.annotations.Nullable;

/** A {@link Refusal}. */
public final class WorkflowException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Refusal refusal;

    public WorkflowException(Refusal refusal, String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.refusal = refusal;
    }

    public Refusal refusal() {
        return refusal;
    }
}
