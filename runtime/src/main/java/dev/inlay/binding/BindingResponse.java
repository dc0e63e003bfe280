package dev.inlay.binding;

import java.util.Map;

/** The result of a call of an output binding. */
public record BindingResponse(byte[] data, Map<String, String> metadata) {

    public BindingResponse {
        metadata = Map.copyOf(metadata);
    }
}
