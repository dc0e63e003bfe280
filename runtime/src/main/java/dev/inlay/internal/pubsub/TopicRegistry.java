package dev.inlay.internal.pubsub;

import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.PublishClient;
import java.util.Map;

/** Receives the subscriptions whose events are handled in this process. Thread-safe. */
public interface TopicRegistry {

    /**
     * Subscribes to a topic as soon as the runtime may call the application. To be called before. Other subscriptions to the same
     * topic have no effect.
     *
     * @param handlers by the paths of the routes. The events for other paths go to the application
     * @throws IllegalArgumentException if a route has an invalid expression
     */
    void register(Subscription subscription, Map<String, EventHandler> handlers);

    /**
     * Delivers events to the subscriptions of this process without a broker, for tests. A publication completes when the event has
     * been handled, and fails if it would be delivered again.
     */
    PublishClient direct();
}
