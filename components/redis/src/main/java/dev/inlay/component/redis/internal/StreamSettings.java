package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.pubsub.SubscribeRequest;
import java.time.Duration;

/**
 * The settings of {@code pubsub.redis} besides those of the connection.
 *
 * @param group the consumer group of subscriptions without their own
 * @param processingTimeout how long nobody has worked on a message when it is delivered again; zero for never
 * @param redeliverInterval the time between searches for such messages
 * @param queueDepth how many messages are read at a time
 * @param concurrency how many messages of a topic are handled at a time
 * @param maxLength about how many messages a topic keeps; 0 for all
 * @param retention about how long a topic keeps messages; zero for ever
 * @param singleActive whether one instance of the group gets all messages
 */
record StreamSettings(
        String group,
        Duration processingTimeout,
        Duration redeliverInterval,
        int queueDepth,
        int concurrency,
        long maxLength,
        Duration retention,
        boolean singleActive) {

    private static final String SINGLE_ACTIVE = "singleActiveConsumer";

    /** The longest lease of the active instance, after which another one takes over. */
    private static final Duration MAX_LEASE = Duration.ofSeconds(15);

    /** Redelivery has the fields that all Redis components accept. */
    static MetadataField[] fields() {
        return new MetadataField[] {
            MetadataField.string("consumerID"),
            MetadataField.number("queueDepth").withDefault("100"),
            MetadataField.number("concurrency").withDefault("10"),
            MetadataField.number("maxLenApprox"),
            MetadataField.duration("streamTTL"),
            MetadataField.bool(SINGLE_ACTIVE)
        };
    }

    static StreamSettings of(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        String group = metadata.find("consumerID");
        Duration processing = duration(metadata, "processingTimeout", Duration.ofMinutes(1));
        Duration redeliver = duration(metadata, "redeliverInterval", Duration.ofSeconds(15));
        return new StreamSettings(
                group == null ? context.app().appId() : group,
                // As in Dapr, redelivery needs both.
                redeliver.isZero() ? Duration.ZERO : processing,
                redeliver,
                positive(metadata, "queueDepth"),
                positive(metadata, "concurrency"),
                metadata.number("maxLenApprox", 0),
                metadata.duration("streamTTL", Duration.ZERO),
                metadata.flag(SINGLE_ACTIVE));
    }

    private static Duration duration(ComponentMetadata metadata, String field, Duration otherwise) {
        String text = metadata.find(field);
        return text == null ? otherwise : RedisMetadata.millisOrDuration(text);
    }

    private static int positive(ComponentMetadata metadata, String field) {
        int value = metadata.number(field, 0);
        if (value < 1) {
            throw new InvalidComponentException(
                    "metadata field '" + field + "' has '" + value + "' (expected: at least 1)");
        }
        return value;
    }

    boolean redelivers() {
        return !processingTimeout.isZero();
    }

    boolean isSingleActive(SubscribeRequest request) {
        String own = request.metadata().get(SINGLE_ACTIVE);
        return own == null ? singleActive : BooleanText.ofMetadata(SINGLE_ACTIVE, own, Boolean::parseBoolean);
    }

    Duration lease() {
        return redelivers() && processingTimeout.compareTo(MAX_LEASE) < 0 ? processingTimeout : MAX_LEASE;
    }
}
