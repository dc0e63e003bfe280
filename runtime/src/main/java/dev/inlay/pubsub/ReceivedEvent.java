package dev.inlay.pubsub;

import dev.inlay.app.TopicEvent;
import dev.inlay.message.MessageHeaders;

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
        MessageHeaders.Builder headers = trace.toBuilder();
        message.metadata().forEach((name, value) -> {
            if (!EventHeaders.isReserved(name)) {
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
