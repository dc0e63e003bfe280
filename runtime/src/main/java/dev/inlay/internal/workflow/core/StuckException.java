package dev.inlay.internal.workflow.core;

import org.jspecify.annotations.Nullable;

/** Work for a workflow cannot be done now, and is retried later. The message names the cure. */
public class StuckException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final StuckReason reason;

    public StuckException(StuckReason reason, String message) {
        this(reason, message, null);
    }

    public StuckException(StuckReason reason, String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.reason = reason;
    }

    public final StuckReason reason() {
        return reason;
    }
}
