package dev.inlay.binding;

import java.util.Map;

/**
 * The failure that an output binding, or a stub of one in a test, throws to reject a request or to report an error
 * response. The caller of {@link BindingClient} gets it as the cause of a {@link BindingCallException}.
 */
public final class BindingException extends RuntimeException {

    private final boolean isInvalidRequest;
    private final Map<String, String> metadata;

    private BindingException(String message, boolean isInvalidRequest, Map<String, String> metadata) {
        super(message);
        this.isInvalidRequest = isInvalidRequest;
        this.metadata = Map.copyOf(metadata);
    }

    /**
     * Creates the exception for a request that can never succeed. Such a request is not retried, and does not count as
     * a failure for a circuit breaker.
     *
     * @param message the detail message
     * @return the exception
     */
    public static BindingException invalidRequest(String message) {
        return new BindingException(message, true, Map.of());
    }

    /**
     * Creates the exception for an error response of the external system.
     *
     * @param message the detail message
     * @param metadata the metadata of the response for the caller, such as the {@code statusCode} of HTTP
     * @return the exception
     */
    public static BindingException failed(String message, Map<String, String> metadata) {
        return new BindingException(message, false, metadata);
    }

    /** {@return whether this exception was created by {@link #invalidRequest}} */
    public boolean isInvalidRequest() {
        return isInvalidRequest;
    }

    /** {@return the metadata of the response, which is empty if there was no response} */
    public Map<String, String> metadata() {
        return metadata;
    }
}
