package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.pubsub.BrokerMessage;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds an id that a message has at each delivery, for messages that are not read as a CloudEvent. The content alone is none: two
 * messages can be equal.
 */
final class MessageIds {

    private MessageIds() {}

    /** Null if nothing tells the message from an equal one. */
    static @Nullable String of(BrokerMessage message) {
        Map<String, String> metadata = message.metadata();
        String given = metadata.get(BrokerMessage.ID);
        if (given != null && !given.isEmpty()) {
            return given;
        }
        String ofEvent = ofCloudEvent(message.data());
        if (ofEvent != null || !metadata.containsKey("__offset")) {
            return ofEvent;
        }
        // Kafka's position. The time is part of it, because the offsets begin anew in a topic that is created again.
        return uuid(String.join(
                "/",
                message.topic(),
                metadata.get("__partition"),
                metadata.get("__offset"),
                metadata.get("__timestamp")));
    }

    /** A raw subscription also gets messages that are CloudEvents. */
    private static @Nullable String ofCloudEvent(byte[] data) {
        if (data.length == 0 || data[0] != '{') {
            return null;
        }
        try {
            Map<String, byte[]> fields = JsonText.fields(data);
            byte[] id = fields.get("id");
            byte[] source = fields.get("source");
            return id == null || isEmpty(id) || source == null || !fields.containsKey("specversion")
                    ? null
                    : uuid(new String(source, StandardCharsets.UTF_8) + new String(id, StandardCharsets.UTF_8));
        } catch (CodecException notJson) {
            return null;
        }
    }

    /** Whether the JSON of an attribute is absent, null or empty text. */
    static boolean isEmpty(byte @Nullable [] id) {
        return id == null || id[0] == 'n' || Arrays.equals(id, JsonText.string(""));
    }

    private static String uuid(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
