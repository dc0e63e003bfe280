package dev.inlay.message;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;

/** The path of a method contains characters that are not allowed. */
public final class InvalidMethodException extends InlayException {

    InvalidMethodException(String problem) {
        super(CommonError.BAD_REQUEST, "invalid method: " + problem);
    }
}
