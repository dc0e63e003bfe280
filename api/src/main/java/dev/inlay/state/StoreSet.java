package dev.inlay.state;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write request to a store.
 *
 * @param key the key with its prefix
 * @param value the value
 * @param etag the ETag that the current value must have; null for any
 * @param concurrency {@link Concurrency#FIRST_WRITE} without an ETag: write only if there is no value
 * @param consistency the requested consistency
 * @param ttl when the value expires; null for the store's default, zero for never
 * @param metadata the request's metadata
 */
public record StoreSet(
        String key,
        StateValue value,
        @Nullable String etag,
        Concurrency concurrency,
        Consistency consistency,
        @Nullable Duration ttl,
        Map<String, String> metadata)
        implements StoreOperation {

    /**
     * The metadata entry by which a write without a TTL asks to keep the expiry of the value that it replaces, instead of the
     * store's default. Only for stores that do not report {@link StoredValue#expiresAt()}.
     */
    public static final String KEEP_EXPIRY = "keepExpiry";

    /** Creates a write without a condition and without an expiry. */
    public StoreSet(String key, StateValue value) {
        this(key, value, null, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, null, Map.of());
    }

    /** This write with another value. */
    public StoreSet withValue(StateValue other) {
        return new StoreSet(key, other, etag, concurrency, consistency, ttl, metadata);
    }
}
