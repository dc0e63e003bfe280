package dev.inlay.internal.state;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;

/** A {@link WorkflowIndex} is of no use until an administrator acts: a right, table or column is missing, or its format is newer. */
public final class IndexUnusableException extends InlayException {

    private static final long serialVersionUID = 1;

    public IndexUnusableException(Throwable cause) {
        super(CommonError.INTERNAL, "the index of workflows cannot be used: " + cause.getMessage(), cause);
    }
}
