package dev.inlay.internal.pubsub;

import dev.inlay.internal.app.TopicReceiver;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishRequest;
import java.util.List;
import java.util.Map;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Publishes bytes, for the HTTP and gRPC APIs. Applications use {@link PublishClient}. Thread-safe. */
public interface RawPublishClient {

    /**
     * Checks whether events can be published at all, before their data is read.
     *
     * @param metadata that of the request, which the error repeats
     * @throws dev.inlay.error.InlayException if the component does not exist, or the topic is empty
     */
    void check(String pubsub, String topic, Map<String, String> metadata);

    /** Publishes an event. Fails as {@link PublishClient} does. */
    Mono<Void> publish(PublishRequest request);

    /**
     * Publishes several events to one topic, in no particular order.
     *
     * @param events by their ids
     * @return the errors of the events that were not published, by id
     */
    Mono<Map<String, Throwable>> publishAll(Map<String, PublishRequest> events);

    /**
     * Receives the messages of a topic in the runtime itself, which needs no right to subscribe to it. Lasts while
     * connections are lost and components are replaced, also if the component does not exist yet.
     *
     * @param handler gets the messages as the broker has them; one whose handler failed comes again if the broker supports it
     */
    InternalSubscription receive(String pubsub, String topic, MessageBroker.MessageHandler handler);

    /**
     * Subscribes for an application that keeps a connection open.
     *
     * @return to be disposed of when the connection ends; the broker then delivers the events in progress again
     * @throws dev.inlay.error.InlayException if the component does not exist, or the application may not use the topic
     */
    Disposable subscribe(Subscription subscription, TopicReceiver receiver);

    /** Completes when the runtime stops and all receivers have finished their events. */
    Mono<Void> ended();

    /** The subscriptions of the application. */
    List<Subscription> subscriptions();

    /** Why subscriptions that the application lists are not in effect; empty if all are. */
    default List<String> subscriptionErrors() {
        return List.of();
    }
}
