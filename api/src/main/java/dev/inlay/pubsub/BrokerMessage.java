package dev.inlay.pubsub;

import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.EventMetadata;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message in a broker.
 *
 * @param data a CloudEvent as JSON, or any bytes
 * @param metadata additional values, which the subscriber gets if the broker supports it
 */
public record BrokerMessage(String topic, byte[] data, Map<String, String> metadata) {

    /** The metadata with the key, as Dapr's publishers set it. */
    public static final String KEY = "partitionKey";

    /** The metadata with the id of a message that is no CloudEvent. A broker should carry it, so that subscribers can deduplicate. */
    public static final String ID = "inlay-message-id";

    /** The key of Dapr's Kafka component for received messages. */
    private static final String RECEIVED_KEY = "__key";

    /**
     * How long the message may wait; null if there is no limit.
     *
     * @throws NumberFormatException if {@code ttlInSeconds} is no whole number. The runtime has checked what applications publish.
     */
    public @Nullable Duration timeToLive() {
        String seconds = metadata.get(EventMetadata.TTL);
        return seconds == null ? null : Durations.boundedTtl(Duration.ofSeconds(Long.parseLong(seconds.strip())));
    }

    /** Messages with the same key stay in order; null if the order does not matter. */
    public @Nullable String key() {
        String key = metadata.getOrDefault(KEY, metadata.get(RECEIVED_KEY));
        return key == null || key.isEmpty() ? null : key;
    }
}
