package dev.inlay.internal.state;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The outbox of a state store, from its metadata.
 *
 * @param store the component name of the state store
 * @param pubsub the component that gets the events
 * @param topic the topic of the events
 * @param internalPubsub the component that keeps the events until their transactions are committed
 * @param internalTopic the topic there
 * @param discards whether an event is discarded early if its transaction is not found
 */
record StateOutboxSettings(
        String store, String pubsub, String topic, String internalPubsub, String internalTopic, boolean discards) {

    /** The settings of a store; null if it has no outbox. */
    static @Nullable StateOutboxSettings of(ComponentContext component) {
        ComponentMetadata metadata = component.metadata();
        String pubsub = metadata.find("outboxPublishPubsub");
        String topic = metadata.find("outboxPublishTopic");
        if (pubsub == null || topic == null) {
            return null;
        }
        String internalPubsub = metadata.find("outboxPubsub");
        return new StateOutboxSettings(
                component.name(),
                pubsub,
                topic,
                internalPubsub == null ? pubsub : internalPubsub,
                component.app().namespaceOrDefault() + component.app().appId() + topic + "outbox",
                metadata.flag("outboxDiscardWhenMissingState"));
    }
}
