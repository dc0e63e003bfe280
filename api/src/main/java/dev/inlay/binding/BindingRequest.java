package dev.inlay.binding;

import java.util.Map;

/**
 * A call as an output binding receives it. Applications see this type in tests, which record and stub such calls.
 *
 * @param operation the operation, such as {@code create}
 * @param data the payload. If the call comes from the runtime's HTTP API, the payload is JSON, so a string includes its
 *     quotes
 * @param metadata the arguments of the operation, and the trace context in {@code traceparent}, {@code tracestate} and
 *     {@code baggage}
 */
public record BindingRequest(String operation, byte[] data, Map<String, String> metadata) {

    /**
     * Creates a request with a copy of the metadata.
     *
     * @param operation the operation, such as {@code create}
     * @param data the payload. If the call comes from the runtime's HTTP API, the payload is JSON, so a string includes
     *     its quotes
     * @param metadata the arguments of the operation, and the trace context in {@code traceparent}, {@code tracestate}
     *     and {@code baggage}
     */
    public BindingRequest {
        metadata = Map.copyOf(metadata);
    }
}
