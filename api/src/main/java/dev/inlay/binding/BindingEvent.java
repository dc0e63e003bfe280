package dev.inlay.binding;

import java.util.Map;

/**
 * An event of an input binding.
 *
 * @param metadata what the application gets as headers
 */
public record BindingEvent(byte[] data, Map<String, String> metadata) {

    /** Copies the metadata. */
    public BindingEvent {
        metadata = Map.copyOf(metadata);
    }
}
