package dev.inlay.binding;

import java.util.Map;

/** A failure of an output binding that says more than its message. */
public final class BindingException extends RuntimeException {

    private final boolean isInvalidRequest;
    private final Map<String, String> metadata;

    private BindingException(String message, boolean isInvalidRequest, Map<String, String> metadata) {
        super(message);
        this.isInvalidRequest = isInvalidRequest;
        this.metadata = Map.copyOf(metadata);
    }

    /** The request cannot succeed as it is. It is not retried, and does not count for a circuit breaker. */
    public static BindingException invalidRequest(String message) {
        return new BindingException(message, true, Map.of());
    }

    /** The external system has responded with a failure. The caller gets the metadata, as the {@code statusCode} of HTTP. */
    public static BindingException failed(String message, Map<String, String> metadata) {
        return new BindingException(message, false, metadata);
    }

    /** Whether it was made by {@link #invalidRequest}. */
    public boolean isInvalidRequest() {
        return isInvalidRequest;
    }

    /** The metadata of the response; empty if there was none. */
    public Map<String, String> metadata() {
        return metadata;
    }
}
