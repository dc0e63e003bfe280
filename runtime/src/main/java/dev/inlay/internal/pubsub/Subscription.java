package dev.inlay.internal.pubsub;

import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.internal.support.EventMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A subscription of the application to a topic.
 *
 * @param pubsub the component's name
 * @param routes an event goes to the first route that matches
 * @param deadLetterTopic the topic for events that the application does not accept; empty for none
 * @param metadata settings for the broker, and {@code rawPayload}
 * @param batches how many events are delivered with one call; null for one
 */
public record Subscription(
        String pubsub,
        String topic,
        List<Route> routes,
        String deadLetterTopic,
        Map<String, String> metadata,
        @Nullable Batches batches,
        Type type) {

    /**
     * The consumer group that keeps the messages of dead letter topics until they are replayed or discarded. It exists for
     * each subscription with a {@link #deadLetterTopic()}.
     */
    public static final String DEAD_LETTER_GROUP = "inlay-dead-letters";

    /** The metadata of a dead letter that says why the application did not accept the event. */
    public static final String DEAD_LETTER_REASON = DeadLetterMetadata.REASON;

    public Subscription {
        routes = List.copyOf(routes);
        metadata = Map.copyOf(metadata);
    }

    /** A subscription whose events are delivered one by one. */
    public Subscription(
            String pubsub,
            String topic,
            List<Route> routes,
            String deadLetterTopic,
            Map<String, String> metadata,
            Type type) {
        this(pubsub, topic, routes, deadLetterTopic, metadata, null, type);
    }

    /** Whether every message is the data of an event. The words for true are those of a publication. */
    boolean isRaw() {
        String name = EventMetadata.RAW_PAYLOAD;
        return BooleanText.ofMetadata(name, metadata.getOrDefault(name, ""), EventEnvelope::meansRaw);
    }

    Subscription withDeadLetterTopic(String other) {
        return new Subscription(pubsub, topic, routes, other, metadata, batches, type);
    }

    /** Whether the broker delivers the same messages for both, so that only the routes can differ. */
    boolean hasSameSource(Subscription other) {
        return new Subscription(pubsub, topic, other.routes, deadLetterTopic, metadata, batches, other.type)
                .equals(other);
    }

    /**
     * A path of the application.
     *
     * @param match a CEL expression over {@code event}; empty to match every event
     * @param path as {@code /orders}
     */
    public record Route(String match, String path) {}

    /**
     * Delivers several events with one call.
     *
     * @param maxWait the time that the first event waits for others
     */
    public record Batches(int maxEvents, Duration maxWait) {

        /** Dapr's limits. */
        static final Batches DEFAULT = new Batches(100, Duration.ofSeconds(1));
    }

    /** Where a subscription was defined. */
    public enum Type {
        /** In a Subscription resource. */
        DECLARATIVE,
        /** By the application, at {@code /dapr/subscribe}. */
        PROGRAMMATIC,
        /** By a stream of the gRPC API; it exists as long as the stream. */
        STREAMING
    }
}
