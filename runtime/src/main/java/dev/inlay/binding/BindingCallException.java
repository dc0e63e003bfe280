package dev.inlay.binding;

import dev.inlay.error.BindingError;
import dev.inlay.error.ErrorMessages;
import dev.inlay.error.InlayException;
import java.util.Map;

/** A call of an output binding has failed. Its code is {@link BindingError#INVOKE}. */
public final class BindingCallException extends InlayException {

    private static final long serialVersionUID = 1;

    /** @param cause a {@link BindingException} gives it its metadata */
    public BindingCallException(String binding, Throwable cause) {
        super(BindingError.INVOKE, BindingError.INVOKE.text(binding, ErrorMessages.of(cause)), cause);
    }

    /** Whether the request cannot succeed as it is, as with an unknown binding or operation. */
    public boolean isInvalidRequest() {
        return getCause() instanceof BindingException known && known.isInvalidRequest();
    }

    /** The metadata of the failed response, as the {@code statusCode} of HTTP; empty if there was none. */
    public Map<String, String> metadata() {
        return getCause() instanceof BindingException known ? known.metadata() : Map.of();
    }
}
