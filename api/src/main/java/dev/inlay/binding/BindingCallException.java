package dev.inlay.binding;

import dev.inlay.error.BindingError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import java.util.Map;

/** Thrown by {@link BindingClient} when a call of an output binding fails. Its code is {@link BindingError#INVOKE}. */
public final class BindingCallException extends InlayException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception for a failed call.
     *
     * @param binding the name of the binding's component
     * @param cause the failure of the binding. If it is a {@link BindingException}, it provides the metadata
     */
    public BindingCallException(String binding, Throwable cause) {
        super(BindingError.INVOKE, BindingError.INVOKE.text(binding, ErrorMessages.of(cause)), cause);
    }

    /**
     * {@return whether the request itself is invalid, for example because the binding or the operation does not exist}
     */
    public boolean isInvalidRequest() {
        return getCause() instanceof BindingException known && known.isInvalidRequest();
    }

    /**
     * Returns the metadata of the failed response, such as the {@code statusCode} of an HTTP binding.
     *
     * @return the metadata, which is empty if there was no response
     */
    public Map<String, String> metadata() {
        return getCause() instanceof BindingException known ? known.metadata() : Map.of();
    }
}
