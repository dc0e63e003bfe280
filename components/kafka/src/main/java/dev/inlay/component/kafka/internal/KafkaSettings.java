package dev.inlay.component.kafka.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.pubsub.SubscribeRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** The metadata fields of Dapr's component, and the properties of Kafka's clients that they stand for. */
final class KafkaSettings {

    /** Two clients with the same id would replace each other's metrics. */
    private static final AtomicInteger CLIENTS = new AtomicInteger();

    /** Together with the time for another attempt, it is enough for a new leader when a broker has crashed. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private static final int BATCH_BYTES = 64 << 10;

    /** The client's default. It rejects a message that is larger than its buffer. */
    private static final long BUFFER_BYTES = 32 << 20;

    /** For each partition of a bulk subscription, whose batches would otherwise end at one fetch. */
    private static final long BULK_BYTES = 8 << 20;

    /** That of Kafka's clients. */
    private static final Duration DEFAULT_METADATA_MAX_AGE = Duration.ofMinutes(5);

    /** Fields that have no counterpart. They are accepted, so that Dapr's manifests work unchanged. */
    private static final List<MetadataField> IGNORED = List.of(
            MetadataField.string("version"),
            MetadataField.duration("clientConnectionKeepAliveInterval"),
            MetadataField.duration("writeTimeout"),
            MetadataField.string("schemaRegistryURL"),
            MetadataField.string("schemaRegistryAPIKey"),
            MetadataField.string("schemaRegistryAPISecret").asSensitive(),
            MetadataField.bool("schemaCachingEnabled"),
            MetadataField.duration("schemaLatestVersionCacheTTL"),
            MetadataField.bool("useAvroJSON"));

    private static final List<MetadataField> FIELDS = List.of(
            MetadataField.string("brokers").asRequired("kafka error: missing 'brokers' attribute"),
            MetadataField.string("consumerGroup"),
            MetadataField.string("consumerID"),
            MetadataField.string("clientID"),
            MetadataField.string("initialOffset").oneOf("newest", "oldest"),
            MetadataField.string("isolationLevel")
                    .withDefault("read_committed")
                    .oneOf("read_uncommitted", "read_committed"),
            MetadataField.number("maxMessageBytes"),
            MetadataField.duration("heartbeatInterval").withDefault("3s"),
            MetadataField.duration("sessionTimeout").withDefault("10s"),
            MetadataField.number("channelBufferSize").withDefault("256"),
            MetadataField.number("consumerFetchMin").withDefault("1"),
            MetadataField.number("consumerFetchDefault").withDefault("1048576"),
            MetadataField.string("consumerGroupRebalanceStrategy")
                    .oneOf("range", "sticky", "roundrobin", "cooperative"),
            MetadataField.duration("clientConnectionTopicMetadataRefreshInterval"),
            MetadataField.duration("dialTimeout"),
            MetadataField.duration("readTimeout"),
            MetadataField.duration("metadataTimeout"),
            MetadataField.string("producerRequiredAcks").withDefault("all").oneOf("all", "local", "none"),
            MetadataField.number("producerRetryMax"),
            MetadataField.string("compression").withDefault("none").oneOf("none", "gzip", "snappy", "lz4", "zstd"),
            MetadataField.bool("escapeHeaders"),
            MetadataField.string("excludeHeaderMetaRegex"));

    private final ComponentMetadata metadata;
    private final String appId;
    private final Map<String, Object> common = new HashMap<>();
    private final RecordFormat format;
    private final Redelivery redelivery;

    /** @throws InvalidComponentException if fields do not fit together */
    KafkaSettings(ComponentContext context) {
        this.metadata = context.metadata();
        this.appId = context.app().appId();
        this.format = new RecordFormat(metadata.flag("escapeHeaders"), excluded(metadata));
        this.redelivery = Redelivery.of(metadata);
        // Kafka's client refuses an empty entry, such as the one after the last comma of a template.
        common.put(
                CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                Stream.of(brokers().split(","))
                        .map(String::strip)
                        .filter(broker -> !broker.isEmpty())
                        .toList());
        common.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, requestMillis());
        putMillis(common, CommonClientConfigs.METADATA_MAX_AGE_CONFIG, "clientConnectionTopicMetadataRefreshInterval");
        putMillis(common, CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, "dialTimeout");
        putMillis(common, CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, "dialTimeout");
        // Otherwise a client whose known brokers have all been replaced never looks at the configured addresses again.
        common.put(CommonClientConfigs.METADATA_RECOVERY_STRATEGY_CONFIG, "rebootstrap");
        common.putAll(KafkaSecurity.properties(metadata));
    }

    static List<MetadataField> fields() {
        return Stream.of(FIELDS, Redelivery.FIELDS, KafkaSecurity.FIELDS, IGNORED)
                .flatMap(List::stream)
                .toList();
    }

    private static @Nullable Pattern excluded(ComponentMetadata metadata) {
        String names = metadata.find("excludeHeaderMetaRegex");
        try {
            return names == null ? null : Pattern.compile(names);
        } catch (PatternSyntaxException e) {
            throw new InvalidComponentException("metadata field 'excludeHeaderMetaRegex' has '" + names
                    + "' (expected: a regular expression; " + e.getDescription() + ")");
        }
    }

    private void putMillis(Map<String, Object> properties, String property, String field) {
        Duration value = metadata.duration(field);
        if (value != null && !value.isZero() && !value.isNegative()) {
            properties.put(property, Math.toIntExact(value.toMillis()));
        }
    }

    private int requestMillis() {
        Duration read = metadata.duration("readTimeout", READ_TIMEOUT);
        return Math.toIntExact((read.toMillis() > 0 ? read : READ_TIMEOUT).toMillis());
    }

    String brokers() {
        return metadata.get("brokers");
    }

    /** The consumer group of subscriptions that name none. */
    String group() {
        for (String field : List.of("consumerGroup", "consumerID")) {
            String group = metadata.find(field);
            if (group != null) {
                return group;
            }
        }
        return appId;
    }

    /** How long a client may take to notice an added partition. */
    Duration metadataMaxAge() {
        return common.get(CommonClientConfigs.METADATA_MAX_AGE_CONFIG) instanceof Integer millis
                ? Duration.ofMillis(millis)
                : DEFAULT_METADATA_MAX_AGE;
    }

    boolean startsWithOldest() {
        return "oldest".equalsIgnoreCase(metadata.find("initialOffset"));
    }

    /** Whether the first consumer group of a topic gets what was published before it, so that applications can start in any order. */
    boolean firstGroupStartsWithOldest() {
        return metadata.find("initialOffset") == null;
    }

    IsolationLevel isolation() {
        return metadata.get("isolationLevel").equalsIgnoreCase("read_committed")
                ? IsolationLevel.READ_COMMITTED
                : IsolationLevel.READ_UNCOMMITTED;
    }

    /** The fields of the manifest that have no effect. */
    List<String> ignored() {
        return Stream.concat(
                        IGNORED.stream().map(MetadataField::name).filter(name -> metadata.find(name) != null),
                        Redelivery.ignored(metadata))
                .toList();
    }

    boolean retries() {
        return redelivery.retries();
    }

    RecordFormat format() {
        return format;
    }

    /**
     * @param keepsAll whether messages are retried in any case
     * @throws IllegalArgumentException if the metadata of the subscription are invalid
     */
    PartitionWork.Rules rules(SubscribeRequest request, boolean keepsAll) {
        DeliverySettings delivery = new DeliverySettings(
                1,
                request.batchSize(),
                Math.max(1, metadata.number("channelBufferSize", 1)),
                Math.max(request.batchSize() > 1 ? BULK_BYTES : 1, metadata.number("consumerFetchDefault", 1)),
                redelivery.backoff());
        return new PartitionWork.Rules(
                delivery.overriddenBy(request.metadata()), keepsAll ? redelivery.withoutLimit() : redelivery);
    }

    private Map<String, Object> client() {
        Map<String, Object> properties = new HashMap<>(common);
        String id = metadata.find("clientID");
        properties.put(
                CommonClientConfigs.CLIENT_ID_CONFIG, (id == null ? appId : id) + "-" + CLIENTS.incrementAndGet());
        return properties;
    }

    Map<String, Object> admin() {
        Map<String, Object> properties = client();
        properties.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, requestMillis());
        return properties;
    }

    Map<String, Object> producer() {
        Map<String, Object> properties = client();
        String acks = metadata.get("producerRequiredAcks").toLowerCase(Locale.ROOT);
        properties.put(ProducerConfig.ACKS_CONFIG, acks.equals("all") ? "all" : acks.equals("local") ? "1" : "0");
        Long retries = metadata.number("producerRetryMax");
        boolean isIdempotent = acks.equals("all") && (retries == null || retries > 0);
        properties.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, isIdempotent);
        // A retried batch would land behind the next one. Idempotence does not help with a producer's first batch in a
        // partition: the broker accepts the second one, and then refuses the first for good (KAFKA-14312).
        properties.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        if (retries != null) {
            properties.put(ProducerConfig.RETRIES_CONFIG, Math.toIntExact(retries));
        }
        Long maxBytes = metadata.number("maxMessageBytes");
        if (maxBytes != null && maxBytes > 0) {
            properties.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, Math.toIntExact(maxBytes));
            properties.put(ProducerConfig.BUFFER_MEMORY_CONFIG, Math.max(BUFFER_BYTES, maxBytes));
        }
        properties.put(
                ProducerConfig.COMPRESSION_TYPE_CONFIG,
                metadata.get("compression").toLowerCase(Locale.ROOT));
        properties.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        properties.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        properties.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, requestMillis() * 3 / 2);
        properties.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, requestMillis());
        putMillis(properties, ProducerConfig.MAX_BLOCK_MS_CONFIG, "metadataTimeout");
        properties.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        properties.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        return properties;
    }

    /** A consumer that commits nothing by itself. */
    Map<String, Object> consumer() {
        Map<String, Object> properties = client();
        properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        // Subscriptions know where to start. This is for offsets whose messages the broker has deleted.
        properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation().toString());
        properties.put(ConsumerConfig.FETCH_MIN_BYTES_CONFIG, metadata.number("consumerFetchMin", 1));
        properties.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, metadata.number("consumerFetchDefault", 1));
        properties.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        properties.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        return properties;
    }

    Map<String, Object> member(String group) {
        Map<String, Object> properties = consumer();
        properties.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        putMillis(properties, ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, "heartbeatInterval");
        putMillis(properties, ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, "sessionTimeout");
        properties.put(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, assignors());
        return properties;
    }

    /**
     * Of the strategies that all members of a group have, the broker takes the one that most of them prefer. Members that run
     * Dapr have one, so by default there is something for each of them.
     */
    private List<Class<?>> assignors() {
        String strategy = metadata.find("consumerGroupRebalanceStrategy");
        return switch (strategy == null ? "" : strategy.toLowerCase(Locale.ROOT)) {
            case "range" -> List.of(RangeAssignor.class);
            case "roundrobin" -> List.of(RoundRobinAssignor.class);
            case "sticky" -> List.of(StickyAssignor.class);
            case "cooperative" -> List.of(CooperativeStickyAssignor.class);
            default ->
                List.of(
                        CooperativeStickyAssignor.class,
                        RangeAssignor.class,
                        RoundRobinAssignor.class,
                        StickyAssignor.class);
        };
    }
}
