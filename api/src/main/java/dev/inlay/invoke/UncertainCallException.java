package dev.inlay.invoke;

import dev.inlay.error.InlayException;

/**
 * Thrown when a call of another application has failed or timed out, but one of its attempts may have been executed.
 * Unless the call is idempotent, check its effect in the called application before you repeat it.
 *
 * <p>The cause is the failure of the last attempt, whose code and status this exception keeps.
 */
public final class UncertainCallException extends InlayException {

    /**
     * Creates the exception.
     *
     * @param last the error of the last attempt, whose code and status are kept
     * @param message the message
     */
    public UncertainCallException(InlayException last, String message) {
        super(last.code(), last.httpStatus(), last.grpcStatus(), message, last);
    }
}
