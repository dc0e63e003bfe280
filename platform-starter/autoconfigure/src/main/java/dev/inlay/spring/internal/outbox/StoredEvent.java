package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.encryption.UndecryptableException;
import dev.inlay.pubsub.PublishRequest;
import org.jspecify.annotations.Nullable;

/**
 * An event in the table.
 *
 * @param key events with the same key are published in the order of their ids; empty if the order does not matter
 * @param failure null unless this instance lacks the key of the event. The request then has no data and no metadata
 */
public record StoredEvent(
        long id,
        String key,
        PublishRequest request,
        @Nullable UndecryptableException failure) {

    public StoredEvent(long id, String key, PublishRequest request) {
        this(id, key, request, null);
    }
}
