package dev.inlay.component.rabbitmq.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.pubsub.SubscribeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a component, apart from the server's address.
 *
 * @param consumerId the first part of the names of queues
 * @param maxLength the most messages in a queue; null for any number
 * @param maxBytes the most bytes in a queue; null for any number
 * @param afterFailure what happens with a message whose handler failed
 * @param prefetch how many messages a subscription handles at a time; 0 for any number
 * @param isSingle whether a subscription handles one message after the other
 * @param ttl how long messages live that do not say it themselves; null for ever
 * @param reconnectPause the pause between attempts to connect while messages wait to be published
 * @param consumerTimeout how long the server waits for an acknowledgement
 * @param showsProperties whether subscribers get the properties of messages
 */
record RabbitSettings(
        String consumerId,
        String exchangeKind,
        boolean isDurable,
        boolean deletedWhenUnused,
        boolean deletesUnusedExchanges,
        boolean hasDeadLetters,
        @Nullable Long maxLength,
        @Nullable Long maxBytes,
        Settlement afterFailure,
        int prefetch,
        boolean isSingle,
        boolean isPersistent,
        @Nullable Duration ttl,
        Duration reconnectPause,
        Duration consumerTimeout,
        boolean showsProperties) {

    static final List<MetadataField> FIELDS = List.of(
            MetadataField.string("consumerID"),
            MetadataField.bool("durable").withDefault("true"),
            MetadataField.bool("deletedWhenUnused").withDefault("false"),
            MetadataField.string("exchangeKind").withDefault("fanout").oneOf("fanout", "topic", "direct", "headers"),
            MetadataField.number("maxLen"),
            MetadataField.number("maxLenBytes"),
            MetadataField.bool("enableDeadLetter"),
            MetadataField.bool("requeueInFailure"),
            MetadataField.bool("autoAck"),
            MetadataField.number("prefetchCount").withDefault("100"),
            MetadataField.string("concurrency")
                    .withDefault("parallel")
                    .oneOf("parallel", "single")
                    .withAliases("concurrencyMode"),
            MetadataField.number("deliveryMode").withDefault("2").oneOf("0", "1", "2"),
            MetadataField.bool("publisherConfirm").withDefault("true"),
            MetadataField.duration("ttlInSeconds").withAliases("ttl"),
            MetadataField.duration("reconnectWaitSeconds").withDefault("3s"),
            MetadataField.duration("consumerTimeout").withDefault("30m"),
            MetadataField.string("clientName"),
            MetadataField.bool("publishMessagePropertiesToMetadata"));

    static final int MAX_PREFETCH = 0xffff;

    /** Without a prefetchCount, messages are fetched in such portions, as long as they fit into the window. */
    private static final int PORTION = 1000;

    private static final Duration SHORTEST = Duration.ofMillis(100);

    /** @throws InvalidComponentException if a number is out of range */
    static RabbitSettings of(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        String consumerId = metadata.find("consumerID");
        int prefetch = prefetchCount(metadata);
        String exchangeKind = metadata.find("exchangeKind");
        Duration ttl = metadata.duration("ttlInSeconds", Duration.ZERO);
        return new RabbitSettings(
                consumerId == null ? context.app().appId() : consumerId.strip(),
                exchangeKind == null ? "fanout" : exchangeKind.toLowerCase(Locale.ROOT),
                metadata.flag("durable"),
                metadata.flag("deletedWhenUnused"),
                // Daprd cannot publish to an exchange that differs from its default. One with a queue is never deleted.
                metadata.flag("deletedWhenUnused") || metadata.isDefaulted("deletedWhenUnused"),
                metadata.flag("enableDeadLetter"),
                metadata.number("maxLen"),
                metadata.number("maxLenBytes"),
                afterFailure(metadata),
                prefetch,
                metadata.get("concurrency").equalsIgnoreCase("single") || prefetch == 1,
                metadata.number("deliveryMode", 2) == 2,
                ttl.isZero() || ttl.isNegative() ? null : ttl,
                reconnectPause(metadata, "reconnectWaitSeconds"),
                consumerTimeout(metadata),
                metadata.flag("publishMessagePropertiesToMetadata"));
    }

    /**
     * Those of a binding, which has no exchanges, and whose queue is all in its {@link QueuePlan}.
     *
     * @throws InvalidComponentException if a number is out of range
     */
    static RabbitSettings ofBinding(ComponentMetadata metadata) {
        int prefetch = prefetchCount(metadata);
        return new RabbitSettings(
                /* consumerId= */ "",
                /* exchangeKind= */ "",
                /* isDurable= */ false,
                /* deletedWhenUnused= */ false,
                /* deletesUnusedExchanges= */ false,
                /* hasDeadLetters= */ false,
                /* maxLength= */ null,
                /* maxBytes= */ null,
                Settlement.REQUEUE,
                prefetch,
                /* isSingle= */ prefetch == 1,
                /* isPersistent= */ true,
                /* ttl= */ null,
                reconnectPause(metadata, "reconnectWaitInSeconds"),
                consumerTimeout(metadata),
                /* showsProperties= */ false);
    }

    private static int prefetchCount(ComponentMetadata metadata) {
        Long prefetch = metadata.number("prefetchCount");
        if (prefetch == null || prefetch < 0 || prefetch > MAX_PREFETCH) {
            throw new InvalidComponentException(
                    "metadata field 'prefetchCount' is " + prefetch + " (expected: 0 to " + MAX_PREFETCH + ")");
        }
        return prefetch.intValue();
    }

    private static Duration reconnectPause(ComponentMetadata metadata, String field) {
        Duration pause = metadata.duration(field, SHORTEST);
        return pause.compareTo(SHORTEST) < 0 ? SHORTEST : pause;
    }

    private static Duration consumerTimeout(ComponentMetadata metadata) {
        Duration timeout = metadata.duration("consumerTimeout", Duration.ZERO);
        if (timeout.compareTo(SHORTEST) < 0) {
            throw new InvalidComponentException("metadata field 'consumerTimeout' is " + metadata.get("consumerTimeout")
                    + " (expected: the consumer_timeout of the server, as 30m)");
        }
        return timeout;
    }

    /** @throws IllegalArgumentException if the metadata of the subscription is invalid */
    DeliverySettings delivery(SubscribeRequest request) {
        int concurrency = isSingle ? 1 : prefetch == 0 ? MAX_PREFETCH : prefetch;
        return DeliverySettings.of(concurrency, request.batchSize(), concurrency)
                .overriddenBy(request.metadata());
    }

    /** How many unsettled messages the server gives to one consumer. */
    int prefetch(DeliverySettings delivery) {
        int limit = prefetch == 0 ? Math.max(PORTION, delivery.batchSize()) : MAX_PREFETCH;
        return Math.min(delivery.parallelism(), Math.min(limit, MAX_PREFETCH));
    }

    /** Unlike with Dapr, a message is only given up if the manifest says so, or if it goes to the dead letters. */
    private static Settlement afterFailure(ComponentMetadata metadata) {
        if (metadata.flag("autoAck")) {
            return Settlement.ACKNOWLEDGE;
        }
        boolean isRequeued = metadata.find("requeueInFailure") == null
                ? !metadata.flag("enableDeadLetter")
                : metadata.flag("requeueInFailure");
        return isRequeued ? Settlement.REQUEUE : Settlement.REJECT;
    }
}
