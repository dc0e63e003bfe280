package dev.inlay.pubsub;

import dev.inlay.message.MessageHeaders;
import java.util.Map;

/**
 * An event to be published, as protocols have it.
 *
 * @param pubsub the component's name
 * @param data the event, without CloudEvent unless the content type says so
 * @param contentType the type of the data; empty for text
 * @param metadata settings of the broker and of Dapr, as {@code rawPayload}
 * @param trace the trace headers of the caller; empty to continue the current trace
 * @param attributes attributes of the CloudEvent around the data, which replace those of the runtime
 */
public record PublishRequest(
        String pubsub,
        String topic,
        byte[] data,
        String contentType,
        Map<String, String> metadata,
        MessageHeaders trace,
        Map<String, String> attributes) {

    /** A request without attributes of its own. */
    public PublishRequest(
            String pubsub,
            String topic,
            byte[] data,
            String contentType,
            Map<String, String> metadata,
            MessageHeaders trace) {
        this(pubsub, topic, data, contentType, metadata, trace, Map.of());
    }
}
