package dev.inlay.binding;

import java.util.Map;

/**
 * A call of an output binding.
 *
 * @param data the payload; from the HTTP API it is JSON, so that a string has its quotes
 * @param metadata the arguments of the operation, and the trace context ({@code traceparent}, {@code tracestate}, {@code baggage})
 */
public record BindingRequest(String operation, byte[] data, Map<String, String> metadata) {

    public BindingRequest {
        metadata = Map.copyOf(metadata);
    }
}
