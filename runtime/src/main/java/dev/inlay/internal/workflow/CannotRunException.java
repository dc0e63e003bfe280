package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;

/** This instance lacks the code for some work, or cannot read its arguments. Nothing has begun, so no attempt is spent. */
public final class CannotRunException extends StuckException {

    private static final long serialVersionUID = 1;

    public CannotRunException(StuckReason reason, String message) {
        super(reason, message);
    }
}
