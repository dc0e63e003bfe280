package dev.inlay.internal.network.app;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.internal.app.TopicEvent;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicEventRequest;
import java.nio.charset.StandardCharsets;

/** Converts events into the messages that gRPC callbacks and subscription streams share. */
public final class TopicMessages {

    private TopicMessages() {}

    /** The message for an event. */
    public static TopicEventRequest message(TopicEvent event) {
        return TopicEventRequest.newBuilder()
                .setId(event.id())
                .setSource(event.source())
                .setType(event.type())
                .setSpecVersion(event.specVersion())
                .setDataContentType(event.contentType())
                .setData(UnsafeByteOperations.unsafeWrap(event.data()))
                .setTopic(event.topic())
                .setPubsubName(event.pubsub())
                .setPath(event.path())
                .setExtensions(struct(event.extensions()))
                .build();
    }

    /** The message for the attributes of an event. */
    public static Struct struct(byte[] json) {
        BulkLimits.checkTree("the attributes of the event", json);
        Struct.Builder struct = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(new String(json, StandardCharsets.UTF_8), struct);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the attributes of an event are invalid: " + e.getMessage(), e);
        }
        return struct.build();
    }
}
