package dev.inlay.component.redis.internal;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.support.ContentType;
import dev.inlay.pubsub.BrokerMessage;
import io.lettuce.core.StreamMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dapr's format for messages in a stream: the fields {@code data}, and {@code metadata} with a JSON object. */
record MessageFormat(JsonCodec json) {

    private static final Logger LOG = LoggerFactory.getLogger(MessageFormat.class);

    private static final String DATA = "data";
    private static final String METADATA = "metadata";
    private static final TypeRef<Map<String, String>> STRINGS = new TypeRef<>() {};

    /** The fields as names and values in turn. */
    Object[] write(BrokerMessage message) {
        return message.metadata().isEmpty()
                ? new Object[] {DATA, message.data()}
                : new Object[] {DATA, message.data(), METADATA, json.encode(message.metadata())};
    }

    BrokerMessage read(StreamMessage<String, byte[]> message) {
        byte[] data = message.getBody().get(DATA);
        return new BrokerMessage(
                message.getStream(), data == null ? otherFields(message.getBody()) : data, metadata(message));
    }

    /**
     * Names and values in turn, as a JSON array. An object would be delivered as the data of an event, and a listener that ignores
     * unknown fields would acknowledge it.
     */
    private byte[] otherFields(Map<String, byte[]> fields) {
        List<byte[]> items = new ArrayList<>();
        fields.forEach((name, value) -> {
            if (!name.equals(METADATA)) {
                String text = ContentType.TEXT.asUtf8(value);
                items.add(JsonText.string(name));
                items.add(text == null ? json.encode(Map.of("base64", value)) : JsonText.string(text));
            }
        });
        return items.isEmpty() ? new byte[0] : JsonText.list(items);
    }

    private Map<String, String> metadata(StreamMessage<String, byte[]> message) {
        byte[] bytes = message.getBody().get(METADATA);
        if (bytes == null) {
            return Map.of();
        }
        try {
            Map<String, String> metadata = json.decode(bytes, STRINGS.type());
            return metadata == null ? Map.of() : metadata;
        } catch (CodecException e) {
            LOG.warn(
                    "The metadata of message {} of topic {} is left out, because it is not a JSON object with text",
                    message.getId(),
                    message.getStream());
            return Map.of();
        }
    }
}
