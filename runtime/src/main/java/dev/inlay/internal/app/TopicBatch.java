package dev.inlay.internal.app;

import dev.inlay.message.MessageHeaders;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Several events for an application that speaks gRPC.
 *
 * @param path the route that the events have matched; can be empty
 * @param headers the metadata of the call, with the trace
 */
public record TopicBatch(
        String id,
        String topic,
        String pubsub,
        String path,
        Map<String, String> metadata,
        MessageHeaders headers,
        List<Entry> entries) {

    /** The type of the event that contains the others. */
    public static final String TYPE = "com.dapr.event.sent.bulk";

    /**
     * One of the events.
     *
     * @param id names it in the response
     * @param event null if the publisher has sent bytes without an event
     * @param bytes these bytes
     */
    public record Entry(
            String id,
            String contentType,
            Map<String, String> metadata,
            @Nullable TopicEvent event,
            byte[] bytes) {}
}
