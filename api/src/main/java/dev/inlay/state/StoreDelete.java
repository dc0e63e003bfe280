package dev.inlay.state;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A delete request to a store.
 *
 * @param key the key with its prefix
 * @param etag the ETag that the current value must have; null for any
 * @param concurrency the condition for concurrent writes
 * @param consistency the requested consistency
 * @param metadata the request's metadata
 */
public record StoreDelete(
        String key,
        @Nullable String etag,
        Concurrency concurrency,
        Consistency consistency,
        Map<String, String> metadata)
        implements StoreOperation {

    /** Creates a deletion without a condition. */
    public StoreDelete(String key) {
        this(key, null, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, Map.of());
    }
}
