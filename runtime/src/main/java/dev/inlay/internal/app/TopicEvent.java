package dev.inlay.internal.app;

import dev.inlay.message.MessageHeaders;

/**
 * An event for an application that speaks gRPC: the attributes of its CloudEvent.
 *
 * @param data the event's data as bytes
 * @param extensions its other attributes, as a JSON object
 * @param path the route that the event has matched; can be empty
 * @param metadata the metadata of the call, with the trace
 */
public record TopicEvent(
        String id,
        String source,
        String type,
        String specVersion,
        String contentType,
        byte[] data,
        byte[] extensions,
        String topic,
        String pubsub,
        String path,
        MessageHeaders metadata) {}
