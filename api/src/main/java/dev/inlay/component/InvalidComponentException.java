package dev.inlay.component;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;

/**
 * A component cannot be created from its manifest. The message contains the field, its value (unless it is sensitive)
 * and what is expected.
 */
public final class InvalidComponentException extends InlayException implements PermanentFailure {

    /** Creates the exception. */
    public InvalidComponentException(String message) {
        super(CommonError.BAD_REQUEST, message);
    }

    /** With the failure that has shown the fault. Its message must not contain a sensitive value either. */
    public InvalidComponentException(String message, Throwable cause) {
        super(CommonError.BAD_REQUEST, message, cause);
    }

    @Override
    public boolean isPermanent() {
        return true;
    }
}
