package dev.inlay.codec;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;

/** A value could not be written as JSON, or JSON could not be read as the requested type. */
public final class CodecException extends InlayException {

    /** Creates the exception. */
    public CodecException(String message, Throwable cause) {
        super(CommonError.BAD_REQUEST, message, cause);
    }
}
