package dev.inlay.state;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value that was read from a state store, together with its ETag and expiry time.
 *
 * @param <T> the type of the value
 * @param key the key as the application has passed it, without the prefix of the store
 * @param value the value, or {@code null} if the store contains the JSON literal {@code null}
 * @param etag the version of the value, for {@link StateOptions#ifMatch}, or {@code null} if the store has no ETags
 * @param expiresAt the time at which the value expires, or {@code null} if it does not expire or the store does not
 *     report the time
 * @param metadata other information that the store has returned
 */
public record StateEntry<T>(
        String key,
        @Nullable T value,
        @Nullable String etag,
        @Nullable Instant expiresAt,
        Map<String, String> metadata) {}
