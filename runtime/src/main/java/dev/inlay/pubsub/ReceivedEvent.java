package dev.inlay.pubsub;

import dev.inlay.app.TopicEvent;
import dev.inlay.internal.event.EventHeaders;
import dev.inlay.message.MessageHeaders;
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
        message.metadata().forEach((name, value) -> {
            // Events that are published with these headers would have the same id, and count as duplicates.
            if (!isLeftOut.test(name) && !name.equals(BrokerMessage.ID)) {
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
}
