package dev.inlay.pubsub;

import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * A subscription, as a broker gets it.
 *
 * @param group the consumer group, of which each message goes to one member; empty for that of the component, which is its
 *     {@code consumerID} or the app id
 * @param metadata settings of the subscription for this broker
 * @param batchSize how many messages whose order matters, as those of a partition, the handler takes at a time. With 1 the
 *     broker waits for the handler before it delivers the next one.
 * @param stop when it completes, the broker fetches no more messages, waits until the handler has finished those that it has
 *     got, acknowledges them and ends the subscription
 */
public record SubscribeRequest(
        String topic, String group, Map<String, String> metadata, int batchSize, Mono<Void> stop) {

    /** Copies the metadata. */
    public SubscribeRequest {
        metadata = Map.copyOf(metadata);
    }

    /** A subscription without settings, which lasts until it is cancelled. */
    public static SubscribeRequest of(String topic) {
        return new SubscribeRequest(topic, "", Map.of(), 1, Mono.never());
    }
}
