package dev.inlay.pubsub;

import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.EventMetadata;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * The options of one published event, such as its ordering key and its time to live.
 *
 * <p>Start from {@link #DEFAULT}. The options are immutable, so each method that changes an option returns a copy.
 *
 * @param contentType the media type of the data, or an empty string for the default: binary for a {@code byte[]}, and
 *     otherwise JSON
 * @param metadata settings for the runtime and the broker, such as {@code ttlInSeconds} or {@code cloudevent.type}
 * @param isImmediate whether the event bypasses the outbox, so that it is published even if the caller's transaction is
 *     rolled back
 */
public record PublishOptions(String contentType, Map<String, String> metadata, boolean isImmediate) {

    /**
     * The default options: the data is wrapped in a CloudEvent, and takes part in the caller's database transaction.
     */
    public static final PublishOptions DEFAULT = new PublishOptions("", Map.of(), false);

    /**
     * Creates options from all their values.
     *
     * @param contentType the media type of the data, or an empty string for the default: binary for a {@code byte[]},
     *     and otherwise JSON
     * @param metadata settings for the runtime and the broker, such as {@code ttlInSeconds} or {@code cloudevent.type}
     * @param isImmediate whether the event bypasses the outbox, so that it is published even if the caller's
     *     transaction is rolled back
     */
    public PublishOptions {
        metadata = Map.copyOf(metadata);
    }

    /**
     * Returns a copy of these options with another content type.
     *
     * @param type the media type of the data, such as {@code text/plain}
     * @return the new options
     */
    public PublishOptions withContentType(String type) {
        return new PublishOptions(type, metadata, isImmediate);
    }

    /**
     * Returns a copy of these options with an additional metadata entry.
     *
     * @param name the name of the entry, such as {@code cloudevent.type} to set the type of the event
     * @param value the value, which replaces an earlier value of that name
     * @return the new options
     */
    public PublishOptions withMetadata(String name, String value) {
        Map<String, String> more = new TreeMap<>(metadata);
        more.put(name, value);
        return new PublishOptions(contentType, more, isImmediate);
    }

    /**
     * Returns a copy of these options with an ordering key, which corresponds to the record key of Kafka. Events with
     * the same key are delivered in order, if the broker supports that.
     *
     * @param key the key, such as the id of a customer
     * @return the new options
     */
    public PublishOptions withKey(String key) {
        return withMetadata(BrokerMessage.KEY, key);
    }

    /**
     * Returns a copy of these options that publishes the event immediately, even inside a database transaction. Without
     * this option, such an event is published after the commit, and not at all after a rollback.
     *
     * @return the new options
     */
    public PublishOptions immediately() {
        return new PublishOptions(contentType, metadata, true);
    }

    /**
     * Returns a copy of these options that lets the event expire, after which subscribers no longer receive it. For an
     * event without a CloudEvent envelope, expiry works only if the broker itself supports it.
     *
     * @param time the time to live, which is rounded up to whole seconds
     * @return the new options
     */
    public PublishOptions withTimeToLive(Duration time) {
        return withMetadata(
                EventMetadata.TTL,
                Long.toString(Durations.boundedTtl(time).plusNanos(999_999_999).toSeconds()));
    }

    /**
     * Returns a copy of these options that publishes the data without a CloudEvent envelope, for consumers that expect
     * a raw message.
     *
     * @return the new options
     */
    public PublishOptions withoutCloudEvent() {
        return withMetadata(EventMetadata.RAW_PAYLOAD, "true");
    }
}
