package dev.inlay.internal.pubsub;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.TopicBatch;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.message.MessageHeaders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Several events of one subscription for one path.
 *
 * @param events by the ids that the application repeats in its response
 */
record EventBatch(String pubsub, String topic, String path, Map<String, ReceivedEvent> events) {

    private static final JsonCodec JSON = JsonCodec.standard();

    private Map<String, String> metadata() {
        return Map.of("pubsubName", pubsub);
    }

    private static String contentType(ReceivedEvent event) {
        // In binary mode the metadata have the type of the data, but the entry has the whole event.
        String contentType = event.isRaw()
                ? event.message().metadata().getOrDefault("content-type", "")
                : EventEnvelope.CONTENT_TYPE;
        return contentType.isEmpty() ? "application/octet-stream" : contentType;
    }

    MessageHeaders headers(MessageHeaders trace) {
        return trace.toBuilder()
                .set("pubsubName", pubsub)
                .set("content-type", "application/json")
                .build();
    }

    byte[] toJson() {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        fields.put("id", JSON.encode(RandomIds.uuid()));
        fields.put("type", JSON.encode(TopicBatch.TYPE));
        fields.put("topic", JSON.encode(topic));
        fields.put("pubsubname", JSON.encode(pubsub));
        fields.put("metadata", JSON.encode(metadata()));
        fields.put(
                "entries",
                JsonText.list(events.entrySet().stream()
                        .map(entry -> toJson(entry.getKey(), entry.getValue()))
                        .toList()));
        return JsonText.object(fields);
    }

    private static byte[] toJson(String id, ReceivedEvent event) {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        fields.put("entryId", JSON.encode(id));
        // Bytes become base64.
        fields.put(
                "event",
                event.isRaw()
                        ? JSON.encode(event.message().data())
                        : event.event().toJson());
        fields.put("metadata", JSON.encode(event.metadata()));
        fields.put("contentType", JSON.encode(contentType(event)));
        return JsonText.object(fields);
    }

    TopicBatch toMessage(MessageHeaders trace) {
        List<TopicBatch.Entry> entries = events.entrySet().stream()
                .map(entry -> toMessage(entry.getKey(), entry.getValue()))
                .toList();
        return new TopicBatch(RandomIds.uuid(), topic, pubsub, path, metadata(), headers(trace), entries);
    }

    private static TopicBatch.Entry toMessage(String id, ReceivedEvent event) {
        return new TopicBatch.Entry(
                id,
                contentType(event),
                event.metadata(),
                event.isRaw() ? null : event.toMessage(MessageHeaders.empty()),
                event.message().data());
    }
}
