package dev.inlay.message;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;

/** A body is larger than the limit for buffering it. */
public final class MessageTooLargeException extends InlayException {

    /** Creates the exception. */
    public MessageTooLargeException(int limit) {
        super(CommonError.BAD_REQUEST, "stream too large: the body has more than " + limit + " bytes");
    }
}
