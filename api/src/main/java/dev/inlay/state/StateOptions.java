package dev.inlay.state;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options of one state operation: a condition for optimistic locking, a time to live, and settings for the store.
 *
 * <p>Start from {@link #ifMatch}, {@link #ifAbsent}, {@link #expiringAfter} or {@link #DEFAULT}. The options are
 * immutable, so each {@code with} method returns a copy.
 *
 * @param etag the ETag that the stored value must have, or {@code null} or an empty string for no such condition
 * @param concurrency whether a write without an ETag may replace an existing value
 * @param consistency the consistency that is requested from a replicated store
 * @param ttl the time to live, which is rounded up to whole seconds; {@code null} for the default of the store, or zero
 *     for no expiry
 * @param metadata store-specific settings
 */
public record StateOptions(
        @Nullable String etag,
        Concurrency concurrency,
        Consistency consistency,
        @Nullable Duration ttl,
        Map<String, String> metadata) {

    /** The options of an unconditional operation with the defaults of the store. */
    public static final StateOptions DEFAULT =
            new StateOptions(null, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, null, Map.of());

    /**
     * Creates options from all their values.
     *
     * @param etag the ETag that the stored value must have, or {@code null} or an empty string for no such condition
     * @param concurrency whether a write without an ETag may replace an existing value
     * @param consistency the consistency that is requested from a replicated store
     * @param ttl the time to live, which is rounded up to whole seconds; {@code null} for the default of the store, or
     *     zero for no expiry
     * @param metadata store-specific settings
     * @throws IllegalArgumentException if the time to live is negative
     */
    public StateOptions {
        metadata = Map.copyOf(metadata);
        // Dapr treats an empty ETag as none.
        etag = etag == null || etag.isEmpty() ? null : etag;
        if (ttl != null && ttl.isNegative()) {
            throw new IllegalArgumentException("ttl: " + ttl + " (expected: zero or more)");
        }
    }

    /**
     * Returns options for optimistic locking: the operation fails with an {@link EtagMismatchException} unless the
     * stored value still has the ETag.
     *
     * @param etag the {@link StateEntry#etag()} of the value that was read
     * @return the new options
     */
    public static StateOptions ifMatch(String etag) {
        return DEFAULT.withEtag(etag).withConcurrency(Concurrency.FIRST_WRITE);
    }

    /**
     * Returns options for an insert: the write fails with an {@link EtagMismatchException} if the key already has a
     * value.
     *
     * @return the new options
     */
    public static StateOptions ifAbsent() {
        return DEFAULT.withConcurrency(Concurrency.FIRST_WRITE);
    }

    /**
     * Returns options that let the value expire. Pass them with every write of the key, because stores differ in
     * whether a write without a time to live keeps the earlier one.
     *
     * @param ttl the time to live, which is rounded up to whole seconds; zero for no expiry
     * @return the new options
     * @throws IllegalArgumentException if the time to live is negative
     */
    public static StateOptions expiringAfter(Duration ttl) {
        return DEFAULT.withTtl(ttl);
    }

    /**
     * Returns a copy of these options with another ETag.
     *
     * @param newEtag the ETag that the stored value must have, or {@code null} for no such condition
     * @return the new options
     */
    public StateOptions withEtag(@Nullable String newEtag) {
        return new StateOptions(newEtag, concurrency, consistency, ttl, metadata);
    }

    /**
     * Returns a copy of these options with another rule for concurrent writes.
     *
     * @param newConcurrency whether a write without an ETag may replace an existing value
     * @return the new options
     */
    public StateOptions withConcurrency(Concurrency newConcurrency) {
        return new StateOptions(etag, newConcurrency, consistency, ttl, metadata);
    }

    /**
     * Returns a copy of these options with another consistency.
     *
     * @param newConsistency the consistency that is requested from a replicated store
     * @return the new options
     */
    public StateOptions withConsistency(Consistency newConsistency) {
        return new StateOptions(etag, concurrency, newConsistency, ttl, metadata);
    }

    /**
     * Returns a copy of these options with another time to live.
     *
     * @param newTtl the time to live; {@code null} for the default of the store, or zero for no expiry
     * @return the new options
     * @throws IllegalArgumentException if the time to live is negative
     */
    public StateOptions withTtl(@Nullable Duration newTtl) {
        return new StateOptions(etag, concurrency, consistency, newTtl, metadata);
    }

    /**
     * Returns a copy of these options with other metadata.
     *
     * @param newMetadata store-specific settings, which replace all earlier ones
     * @return the new options
     */
    public StateOptions withMetadata(Map<String, String> newMetadata) {
        return new StateOptions(etag, concurrency, consistency, ttl, newMetadata);
    }
}
