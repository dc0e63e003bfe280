package dev.inlay.internal.actor.typed;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The JSON document of an {@link ActorOutbox}. */
record OutboxDocument(List<Message> messages) {

    /** Documents of version 1 do not name it. */
    private static final int VERSION = 1;

    record Message(
            String pubsub,
            String topic,
            byte[] data,
            String contentType,
            Map<String, String> metadata,
            Map<String, List<String>> trace) {

        static Message of(PublishRequest event) {
            Map<String, List<String>> trace = new TreeMap<>();
            event.trace().forEach(trace::put);
            return new Message(
                    event.pubsub(), event.topic(), event.data(), event.contentType(), event.metadata(), trace);
        }

        PublishRequest request() {
            MessageHeaders.Builder headers = MessageHeaders.builder();
            trace.forEach((name, values) -> values.forEach(value -> headers.add(name, value)));
            return new PublishRequest(pubsub, topic, data, contentType, metadata, headers.build());
        }
    }

    static byte[] encode(List<PublishRequest> events) {
        return JsonCodec.standard()
                .encode(new OutboxDocument(events.stream().map(Message::of).toList()));
    }

    static List<PublishRequest> decode(byte[] json) {
        JsonCodec codec = JsonCodec.standard();
        NewerFormatException.checkDocument(
                "the actor's key '" + ActorOutbox.KEY + "'", codec.decode(json, Object.class), VERSION);
        OutboxDocument document = Objects.requireNonNull(codec.decode(json, OutboxDocument.class));
        return document.messages().stream().map(Message::request).toList();
    }
}
