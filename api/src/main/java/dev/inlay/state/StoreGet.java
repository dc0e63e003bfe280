package dev.inlay.state;

import java.util.Map;

/**
 * A read request to a store.
 *
 * @param key the key with its prefix
 * @param consistency the requested consistency
 * @param metadata the request's metadata
 */
public record StoreGet(String key, Consistency consistency, Map<String, String> metadata) {

    /** Creates a read with the store's default consistency. */
    public StoreGet(String key) {
        this(key, Consistency.UNSPECIFIED, Map.of());
    }
}
