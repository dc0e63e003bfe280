package dev.inlay.internal.pubsub.sql;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataField;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * What the metadata of every {@link SqlBroker} says.
 *
 * @param ownGroup the group of subscriptions that name none
 * @param concurrency how many messages without key, or with different keys, a member handles at a time
 * @param lease how long another member waits for the messages of one that has crashed
 * @param maxRetry the longest pause before a message whose handler failed is delivered again
 */
public record BrokerSettings(String ownGroup, int concurrency, Duration lease, Duration maxRetry, TimeSource time) {

    private static final int CONCURRENCY = 10;

    public static final List<MetadataField> FIELDS = List.of(
            MetadataField.string("consumerID"),
            MetadataField.duration("processingTimeout").withDefault("15s"),
            MetadataField.duration("redeliverInterval").withDefault("60s"),
            MetadataField.number("concurrency").withDefault(Integer.toString(CONCURRENCY)));

    public static BrokerSettings of(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        return new BrokerSettings(
                Objects.requireNonNullElse(
                        metadata.find("consumerID"), context.app().appId()),
                metadata.number("concurrency", CONCURRENCY),
                metadata.duration("processingTimeout", Duration.ofSeconds(15)),
                metadata.duration("redeliverInterval", Duration.ofSeconds(60)),
                context.time());
    }
}
