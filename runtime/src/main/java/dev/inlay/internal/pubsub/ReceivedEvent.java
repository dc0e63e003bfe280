package dev.inlay.internal.pubsub;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.TopicEvent;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.event.EventHeaders;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * An event of a subscription.
 *
 * @param message the message that it came in
 * @param isRaw whether the publisher has sent bytes without an event
 * @param path the route that it has matched
 */
record ReceivedEvent(String pubsub, BrokerMessage message, EventEnvelope event, boolean isRaw, String path) {

    /** The event as JSON: the message unchanged, if it is that. */
    byte[] toJson() {
        return event.isMessage() ? message.data() : event.toJson();
    }

    /** The metadata of the message without its id: events that are published with them would count as duplicates. */
    Map<String, String> metadata() {
        if (!message.metadata().containsKey(BrokerMessage.ID)) {
            return message.metadata();
        }
        Map<String, String> metadata = new LinkedHashMap<>(message.metadata());
        metadata.remove(BrokerMessage.ID);
        return metadata;
    }

    /** The headers of a call that delivers it: the trace, and the metadata of the message except for reserved names. */
    MessageHeaders headers(MessageHeaders trace) {
        return headers(trace, EventHeaders::isReserved);
    }

    /** The same for a handler in this process. No server acts on them, and it may need some, such as {@code content-encoding}. */
    MessageHeaders handlerHeaders(MessageHeaders trace) {
        return headers(trace, name -> EventHeaders.isOfRuntime(name) || name.equalsIgnoreCase("content-length"));
    }

    private MessageHeaders headers(MessageHeaders trace, Predicate<String> isLeftOut) {
        MessageHeaders.Builder headers = trace.toBuilder();
        metadata().forEach((name, value) -> {
            if (!isLeftOut.test(name)) {
                headers.set(name, value);
            }
        });
        return headers.set("pubsubName", pubsub)
                .set("content-type", EventEnvelope.CONTENT_TYPE)
                .build();
    }

    TopicEvent toMessage(MessageHeaders trace) {
        return new TopicEvent(
                event.textOrEmpty("id"),
                event.textOrEmpty("source"),
                event.textOrEmpty("type"),
                event.textOrEmpty("specversion"),
                event.textOrEmpty("datacontenttype"),
                event.data(),
                event.extensions(),
                message.topic(),
                pubsub,
                path,
                headers(trace));
    }

    /** A dead letter still names the topic of its publisher, so its own topic is one more attribute. */
    CloudEvent<?> toEvent(Type dataType, JsonCodec json) {
        CloudEvent<?> read = event.toEvent(dataType, json);
        if (!DeadLetterMetadata.isDeadLetter(message.metadata())) {
            return read;
        }
        Map<String, Object> extensions = new LinkedHashMap<>(read.extensions());
        extensions.put(DeadLetterMetadata.TOPIC_ATTRIBUTE, message.topic());
        return new CloudEvent<>(
                read.id(), read.source(), read.type(), read.time(), read.subject(), read.data(), extensions);
    }
}
