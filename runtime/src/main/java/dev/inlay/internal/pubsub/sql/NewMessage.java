package dev.inlay.internal.pubsub.sql;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.pubsub.BrokerMessage;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message as it is stored.
 *
 * @param lane the same for messages with the same key; null without key
 * @param timeToLive in seconds; null for ever
 * @param metadata as JSON
 */
public record NewMessage(
        String topic, @Nullable Integer lane, @Nullable Double timeToLive, String metadata, byte[] data) {

    private static final Type METADATA = new TypeRef<Map<String, String>>() {}.type();

    /** Spreads the hashes of similar keys over all numbers, because members start to look at a random lane. */
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    /** @throws IllegalArgumentException if a database could not store it */
    static NewMessage of(BrokerMessage message, JsonCodec json) {
        if (message.topic().indexOf('\0') >= 0) {
            throw new IllegalArgumentException("the name of the topic contains the character 0");
        }
        String key = message.key();
        Duration timeToLive = message.timeToLive();
        return new NewMessage(
                message.topic(),
                key == null ? null : key.hashCode() * GOLDEN_RATIO,
                timeToLive == null ? null : (double) timeToLive.toSeconds(),
                new String(json.encode(message.metadata()), StandardCharsets.UTF_8),
                message.data());
    }

    /** @param rest null for ever */
    NewMessage livingFor(@Nullable Duration rest) {
        return new NewMessage(topic, lane, rest == null ? null : rest.toMillis() / 1000.0, metadata, data);
    }

    /** The inverse of {@link #of}. */
    public static BrokerMessage read(String topic, String metadata, byte[] data, JsonCodec json) {
        Map<String, String> decoded = json.decode(metadata.getBytes(StandardCharsets.UTF_8), METADATA);
        return new BrokerMessage(topic, data, Objects.requireNonNull(decoded));
    }

    /** Its size in the database, roughly. */
    public int size() {
        return 200 + data.length;
    }
}
