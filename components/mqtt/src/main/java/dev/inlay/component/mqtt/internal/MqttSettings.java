package dev.inlay.component.mqtt.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a broker or binding.
 *
 * @param sessionId the client id of the connection that subscribes
 * @param producerId the client id of the connection that publishes
 * @param discardUnclaimedAfter how long messages wait for a subscriber; null for ever
 * @param warnings about fields that have no effect
 */
record MqttSettings(
        ServerUrl url,
        String sessionId,
        String producerId,
        int qos,
        boolean retain,
        boolean cleanSession,
        int keepAliveSeconds,
        @Nullable Duration discardUnclaimedAfter,
        List<String> warnings) {

    static final String CONSUMER_ID = "consumerID";
    static final String RETAIN = "retain";
    static final String DISCARD_UNCLAIMED = "discardUnclaimedAfter";

    private static final int MAX_KEEP_ALIVE = 0xffff;

    private static final List<MetadataField> COMMON = List.of(
            MetadataField.string("url").asRequired("missing url").asSensitive(),
            MetadataField.string(CONSUMER_ID),
            MetadataField.string("producerID"),
            MetadataField.bool(RETAIN).withDefault("false"),
            MetadataField.bool("cleanSession").withDefault("false"),
            MetadataField.duration("keepAlive").withDefault("30s"),
            MetadataField.duration(DISCARD_UNCLAIMED),
            MetadataField.string("caCert"),
            MetadataField.string("clientCert"),
            MetadataField.string("clientKey").asSensitive(),
            MetadataField.number("backOffMaxRetries"));

    static final List<MetadataField> BROKER_FIELDS =
            commonAnd(MetadataField.number("qos").withDefault("1").oneOf("0", "1", "2"));

    static final List<MetadataField> BINDING_FIELDS =
            commonAnd(MetadataField.string("topic").asRequired("missing topic"), MetadataField.number("qos"));

    private static List<MetadataField> commonAnd(MetadataField... others) {
        return Stream.concat(COMMON.stream(), Stream.of(others)).toList();
    }

    /** @throws InvalidComponentException if a value is invalid */
    static MqttSettings ofBroker(ComponentContext context) {
        String id = consumerId(context.metadata(), context.app().appId());
        return of(context.metadata(), id, id, context.metadata().number("qos", 1));
    }

    /** The session has the name that Dapr gives it. Without a consumerID, two bindings of an application do not share one. */
    static MqttSettings ofBinding(ComponentContext context) {
        String id = consumerId(context.metadata(), context.app().appId() + "-" + context.name());
        return of(context.metadata(), id, id + "-consumer", 1);
    }

    private static String consumerId(ComponentMetadata metadata, String otherwise) {
        String id = metadata.find(CONSUMER_ID);
        return id == null ? otherwise : id;
    }

    private static MqttSettings of(ComponentMetadata metadata, String consumerId, String sessionId, int qos) {
        ServerUrl url = ServerUrl.parse(metadata.get("url"));
        long keepAlive = metadata.duration("keepAlive", Duration.ZERO).toSeconds();
        if (keepAlive < 1 || keepAlive > MAX_KEEP_ALIVE) {
            throw new InvalidComponentException(
                    "metadata field 'keepAlive' is " + metadata.get("keepAlive") + " (expected: 1s to 18h)");
        }
        String producerId = metadata.find("producerID");
        if (sessionId.equals(producerId)) {
            throw new InvalidComponentException("metadata field 'producerID' is " + producerId
                    + ", the client id of the subscriptions (expected: another one)");
        }
        // Instances that only publish must not disconnect each other.
        String ownId = String.format(
                Locale.ROOT,
                "%s-producer-%08x",
                consumerId,
                ThreadLocalRandom.current().nextInt());
        return new MqttSettings(
                url,
                sessionId,
                producerId == null ? ownId : producerId,
                qos,
                metadata.flag(RETAIN),
                metadata.flag("cleanSession"),
                (int) keepAlive,
                metadata.duration(DISCARD_UNCLAIMED),
                warnings(metadata, url, qos));
    }

    private static List<String> warnings(ComponentMetadata metadata, ServerUrl url, int qos) {
        List<String> warnings = new ArrayList<>();
        if (metadata.find("backOffMaxRetries") != null) {
            warnings.add(warning("backOffMaxRetries", "a message is retried until it succeeds"));
        }
        Long given = metadata.number("qos");
        if (given != null && given != qos) {
            warnings.add(warning("qos", "a binding uses QoS 1, as in Dapr"));
        }
        List<String> tls = Stream.of("caCert", "clientCert", "clientKey")
                .filter(field -> metadata.find(field) != null)
                .toList();
        if (!url.hasTls()) {
            tls.forEach(field -> warnings.add(warning(field, "the url has no TLS (expected: ssl://)")));
        } else if (tls.contains("clientCert") != tls.contains("clientKey")) {
            warnings.add(warning(tls.get(tls.size() - 1), "clientCert and clientKey need each other"));
        }
        return warnings;
    }

    private static String warning(String field, String reason) {
        return "metadata field '" + field + "' has no effect: " + reason;
    }
}
