package dev.inlay.pubsub;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Publishes events to the topics of a broker. Each event is wrapped in a CloudEvent, unless the options say otherwise.
 *
 * <p>Calls fail with {@link dev.inlay.error.InlayException}: the component does not exist, the application is not
 * allowed to publish to the topic, or the broker rejects the event. Thread-safe.
 */
public interface PublishClient {

    /**
     * Publishes an event as JSON.
     *
     * @param pubsub the component's name
     * @return completes when the broker has the event
     */
    default Mono<Void> publish(String pubsub, String topic, @Nullable Object event) {
        return publish(pubsub, topic, event, PublishOptions.DEFAULT);
    }

    /**
     * Publishes an event.
     *
     * @param event bytes become the data of the CloudEvent unchanged, and so does text if the content type is not JSON. A
     *     {@link CloudEvent} is published with its own attributes. Other values are converted to JSON
     */
    Mono<Void> publish(String pubsub, String topic, @Nullable Object event, PublishOptions options);

    /** The same client for threads that may wait. */
    default BlockingPublishClient blocking() {
        return new DefaultBlockingPublishClient(this);
    }
}
