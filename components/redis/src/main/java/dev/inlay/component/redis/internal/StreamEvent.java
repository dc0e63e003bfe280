package dev.inlay.component.redis.internal;

import dev.inlay.pubsub.BrokerMessage;
import io.lettuce.core.StreamMessage;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a stream on its way to the handler.
 *
 * @param failures how often it failed before it was read
 */
record StreamEvent(
        String id, BrokerMessage message, @Nullable String key, long size, int failures) {

    static StreamEvent of(StreamMessage<String, byte[]> entry, MessageFormat format, int failures) {
        long size = 0;
        for (byte[] value : entry.getBody().values()) {
            size += value.length;
        }
        BrokerMessage message = format.read(entry);
        return new StreamEvent(entry.getId(), message, message.key(), size, failures);
    }
}
