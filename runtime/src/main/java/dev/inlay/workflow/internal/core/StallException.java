package dev.inlay.workflow.internal.core;

import org.jspecify.annotations.Nullable;

/** A workflow class cannot replay its history or take its step, for a reason that {@linkplain StuckReason#stalls stalls} it. */
public final class StallException extends StuckException {

    private static final long serialVersionUID = 1;

    public StallException(StuckReason reason, String message) {
        super(reason, message);
    }

    public StallException(StuckReason reason, String message, @Nullable Throwable cause) {
        super(reason, message, cause);
    }
}
