package dev.inlay.binding;

import java.util.Map;

/**
 * The response that an output binding, or a stub of one in a test, returns. The caller of {@link BindingClient} gets it
 * as a {@link BindingResult}.
 *
 * @param data the payload of the response, which may be empty
 * @param metadata further information about the response, such as the {@code statusCode} of HTTP
 */
public record BindingResponse(byte[] data, Map<String, String> metadata) {

    /**
     * Creates a response with a copy of the metadata.
     *
     * @param data the payload of the response, which may be empty
     * @param metadata further information about the response, such as the {@code statusCode} of HTTP
     */
    public BindingResponse {
        metadata = Map.copyOf(metadata);
    }
}
