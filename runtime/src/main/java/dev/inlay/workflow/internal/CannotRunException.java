package dev.inlay.workflow.internal;

import dev.inlay.workflow.internal.core.StuckException;
import dev.inlay.workflow.internal.core.StuckReason;

/** This instance lacks the code for some work, or cannot read its arguments. Nothing has begun, so no attempt is spent. */
public final class CannotRunException extends StuckException {

    private static final long serialVersionUID = 1;

    public CannotRunException(StuckReason reason, String message) {
        super(reason, message);
    }
}
