package dev.inlay.state;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value in a store, with its metadata.
 *
 * @param value the value
 * @param etag its ETag; null if it has none
 * @param expiresAt when it expires; null if it does not expire, or if the store does not report it
 * @param metadata other metadata of the store
 */
public record StoredValue(
        StateValue value, @Nullable String etag, @Nullable Instant expiresAt, Map<String, String> metadata) {

    /** Creates a value that does not expire. */
    public StoredValue(StateValue value, @Nullable String etag) {
        this(value, etag, null, Map.of());
    }
}
