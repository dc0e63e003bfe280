package dev.inlay.internal.pubsub;

import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import java.util.Map;

/** Reads the results of {@link EventPreparation#prepare} after an outbox has stored them. */
final class PreparedEvents {

    private PreparedEvents() {}

    /** The trace of the publisher; empty if it had none. A CloudEvent has it in its attributes, a raw event in its metadata. */
    static MessageHeaders trace(PublishRequest prepared) {
        Map<String, String> metadata = prepared.metadata();
        String parent = metadata.getOrDefault(EventEnvelope.TRACE_PARENT, "");
        String state = metadata.getOrDefault(EventEnvelope.TRACE_STATE, "");
        if (prepared.contentType().equals(EventEnvelope.CONTENT_TYPE) && !EventEnvelope.isRaw(metadata)) {
            BrokerMessage message = new BrokerMessage(prepared.topic(), prepared.data(), Map.of());
            EventEnvelope event = EventEnvelope.received(message, prepared.pubsub(), false);
            parent = event.textOrEmpty(EventEnvelope.TRACE_PARENT);
            state = event.textOrEmpty(EventEnvelope.TRACE_STATE);
        }
        if (parent.isEmpty() || parent.equals(TraceHeaders.NO_TRACE)) {
            return MessageHeaders.empty();
        }
        MessageHeaders.Builder trace = MessageHeaders.builder().add(EventEnvelope.TRACE_PARENT, parent);
        return (state.isEmpty() ? trace : trace.add(EventEnvelope.TRACE_STATE, state)).build();
    }
}
