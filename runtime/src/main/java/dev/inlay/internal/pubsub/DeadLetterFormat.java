package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.event.BinaryMode;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.support.EventMetadata;
import dev.inlay.pubsub.BrokerMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts the events of one subscription to dead letters and back, and recognizes them among those of others. */
record DeadLetterFormat(String appId, Subscription subscription) {

    private static final String EXPIRATION = "expiration";

    /** The dead letter for a message. Its data are unchanged. */
    BrokerMessage letter(BrokerMessage message, String reason) {
        Map<String, String> metadata = plain(message.metadata());
        metadata.put(DeadLetterMetadata.REASON, DeadLetterMetadata.reason(reason));
        metadata.put(DeadLetterMetadata.APP_ID, DeadLetterMetadata.escaped(appId));
        metadata.put(DeadLetterMetadata.SOURCE_TOPIC, DeadLetterMetadata.escaped(subscription.topic()));
        return new BrokerMessage(subscription.deadLetterTopic(), message.data(), metadata);
    }

    /** The message that replays a dead letter. It has no time to live, because the first one may be over. */
    BrokerMessage replayed(BrokerMessage letter, String topic, String group) {
        Map<String, String> metadata = plain(letter.metadata());
        metadata.put(DeadLetterMetadata.REPLAY_FOR, DeadLetterMetadata.subscriber(appId, group));
        metadata.keySet().removeIf(name -> EXPIRATION.equals(BinaryMode.attribute(name)));
        Map<String, byte[]> event = subscription.isRaw() ? new HashMap<>() : attributes(letter);
        return new BrokerMessage(
                topic, event.remove(EXPIRATION) == null ? letter.data() : JsonText.object(event), metadata);
    }

    /** The copy that takes the place of a dead letter at the end of its topic. */
    static BrokerMessage requeued(BrokerMessage letter, String topic, String change) {
        Map<String, String> metadata = new HashMap<>(letter.metadata());
        // Brokers recognize a dead letter by it, and those of Dapr have none.
        metadata.putIfAbsent(DeadLetterMetadata.REASON, "");
        metadata.put(DeadLetterMetadata.REQUEUED, change);
        return new BrokerMessage(topic, letter.data(), metadata);
    }

    /**
     * Whether a message of the dead letter topic is from this subscription.
     *
     * @param all the subscriptions of the application
     */
    boolean isOwn(BrokerMessage letter, List<Subscription> all) {
        String topic = letter.metadata().get(DeadLetterMetadata.SOURCE_TOPIC);
        if (topic != null) {
            return topic.equals(DeadLetterMetadata.escaped(subscription.topic()))
                    && DeadLetterMetadata.escaped(appId)
                            .equals(letter.metadata().get(DeadLetterMetadata.APP_ID));
        }
        return isOwnByEvent(
                letter,
                all.stream()
                        .filter(other -> other.pubsub().equals(subscription.pubsub()))
                        .toList());
    }

    /** For the dead letters of Dapr and of older releases, which do not name their subscription. */
    private boolean isOwnByEvent(BrokerMessage letter, List<Subscription> ofBroker) {
        byte[] attribute = attributes(letter).get("topic");
        String topic = attribute == null || attribute[0] != '"' ? "" : JsonText.text(attribute);
        if (topic.isEmpty()) {
            return subscription.isRaw()
                    || ofBroker.stream()
                            .noneMatch(other ->
                                    other.isRaw() && other.deadLetterTopic().equals(subscription.deadLetterTopic()));
        }
        // An event keeps its first topic when the subscriber of a dead letter topic does not accept it either.
        return topic.equals(subscription.topic())
                || topic.equals(subscription.deadLetterTopic())
                || ofBroker.stream()
                        .anyMatch(other -> other.topic().equals(topic)
                                && other.deadLetterTopic().equals(subscription.topic()));
    }

    /** None if the data are no CloudEvent. */
    private static Map<String, byte[]> attributes(BrokerMessage message) {
        try {
            Map<String, byte[]> fields = JsonText.fields(message.data());
            return fields.containsKey("specversion") ? fields : new HashMap<>();
        } catch (CodecException notAnEvent) {
            return new HashMap<>();
        }
    }

    private static Map<String, String> plain(Map<String, String> metadata) {
        Map<String, String> plain = new HashMap<>(metadata);
        plain.keySet().removeIf(name -> name.equalsIgnoreCase(EventMetadata.TTL));
        DeadLetterMetadata.NAMES.forEach(plain::remove);
        return plain;
    }
}
