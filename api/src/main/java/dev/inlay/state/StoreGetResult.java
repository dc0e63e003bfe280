package dev.inlay.state;

import org.jspecify.annotations.Nullable;

/**
 * The result for one key of a bulk read.
 *
 * @param key the key with its prefix
 * @param value the value; null if it could not be read
 * @param error the failure; null if the key could be read
 */
public record StoreGetResult(
        String key, @Nullable StoredValue value, @Nullable Throwable error) {

    /** The result for a key that has a value. */
    public static StoreGetResult found(String key, StoredValue value) {
        return new StoreGetResult(key, value, null);
    }

    /** The result for a key that could not be read. */
    public static StoreGetResult failed(String key, Throwable error) {
        return new StoreGetResult(key, null, error);
    }
}
