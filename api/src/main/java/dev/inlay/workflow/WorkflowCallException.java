package dev.inlay.workflow;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a call of the {@link WorkflowClient} is rejected or gets no response. {@link #reason()} tells the cases
 * apart. A failure of the workflow's own code is a {@link WorkflowFailure} instead.
 */
public final class WorkflowCallException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** The reason why a call has failed. Later releases may add constants. */
    public enum Reason {
        /** No workflow has the id. */
        NOT_FOUND,
        /** Another workflow already has the id. */
        ALREADY_EXISTS,
        /** The workflow has ended, so it accepts no more signals or updates. */
        ENDED,
        /** The operation, such as a purge, is possible only after the workflow has ended. */
        NOT_ENDED,
        /** The code of the workflow does not match its history, or throws an unexpected exception. */
        STALLED,
        /** The request is invalid, for example because of its id or its size. */
        INVALID,
        /**
         * The store or the instance that runs the workflow has not responded. The call may have taken effect
         * nevertheless.
         */
        UNAVAILABLE
    }

    private final Reason reason;

    /**
     * Creates the exception.
     *
     * @param reason the reason why the call has failed
     * @param message the detail message
     * @param cause the underlying exception, or {@code null}
     */
    public WorkflowCallException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** {@return the reason why the call has failed} */
    public Reason reason() {
        return reason;
    }
}
