package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.LongString;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.event.BinaryMode;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.support.Durations;
import dev.inlay.pubsub.BrokerMessage;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Date;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the metadata of messages to properties of AMQP and back, with Dapr's names. */
final class MessageProperties {

    static final String ROUTING_KEY = "routingKey";

    /** Marks a message that was taken from the dead letters. Publishing it fails if no queue gets it. */
    static final String REPLAYED = "inlay-replayed";

    /** The routing key that a message had at first, if it has been published again with another one. */
    private static final String FIRST_KEY = "inlay-routing-key";

    /** Quorum queues count in this header how often a message came back to them. */
    private static final String RETURNS = "x-delivery-count";

    private static final Logger LOG = LoggerFactory.getLogger(MessageProperties.class);

    private static final int PERSISTENT = 2;
    private static final int TRANSIENT = 1;
    private static final int MAX_PRIORITY = 255;

    /** The bytes of a header's name, and of a property. */
    private static final int MAX_SHORT_TEXT = 255;

    /** Headers and properties share one frame, which has 128 KiB by default. */
    private static final int MAX_HEADERS = 120 * 1024;

    /** The two lengths and the type. */
    private static final int HEADER_OVERHEAD = 6;

    private static final Set<String> TEXT_PROPERTIES = Set.of("contenttype", "messageid", "correlationid", "type");

    /** RabbitMQ closes the channel at a longer one. */
    private static final Duration MAX_TTL = Duration.ofDays(3650);

    /** Of properties that subscribers get as metadata. */
    private static final String PREFIX = "metadata.";

    private MessageProperties() {}

    static BasicProperties of(BrokerMessage message, RabbitSettings settings) {
        Map<String, String> metadata = message.metadata();
        boolean isDeadLetter = isDeadLetter(metadata);
        BasicProperties.Builder properties = new BasicProperties.Builder()
                .contentType("text/plain")
                .deliveryMode(settings.isPersistent() || isDeadLetter ? PERSISTENT : TRANSIENT);
        String key = message.key();
        if (isDeadLetter) {
            Map<String, Object> headers = new HashMap<>(metadata);
            headers.remove(REPLAYED);
            Object routingKey = headers.remove(ROUTING_KEY);
            if (routingKey != null) {
                headers.put(FIRST_KEY, routingKey);
            }
            properties.headers(headers);
        } else {
            Map<String, Object> headers = new HashMap<>(metadata);
            headers.keySet()
                    .removeIf(name -> !name.equals(BrokerMessage.ID)
                            && !name.equals(DeadLetterMetadata.REPLAY_FOR)
                            && BinaryMode.attribute(name) == null);
            if (key != null) {
                headers.put(BrokerMessage.KEY, key);
            }
            properties.headers(headers.isEmpty() ? null : headers);
        }
        if (hasAttributes(metadata)) {
            String type = BinaryMode.contentType(metadata);
            properties.contentType(type.isEmpty() ? null : type);
        }
        Duration ttl = apply(metadata, properties, settings.ttl(), MessageProperties::leaveOut);
        return properties.expiration(isDeadLetter ? null : expiration(ttl)).build();
    }

    /**
     * Those of a request to a binding, all of whose metadata are headers, too.
     *
     * @throws IllegalArgumentException if a value is invalid
     */
    static BasicProperties ofBinding(Map<String, String> metadata, String contentType) {
        metadata.forEach(MessageProperties::checkHeader);
        checkSize(metadata);
        BasicProperties.Builder properties = new BasicProperties.Builder()
                .contentType(contentType)
                .deliveryMode(PERSISTENT)
                .headers(new HashMap<>(metadata));
        Duration ttl = apply(metadata, properties, null, entry -> {
            throw new IllegalArgumentException("the metadata '" + entry.getKey() + "' is '" + entry.getValue()
                    + "' (expected: a whole number, and for a time to live a positive one or a duration)");
        });
        return properties.expiration(expiration(ttl)).build();
    }

    /** Such a message would end the channel, whose other unconfirmed messages would then be sent again. */
    private static void checkHeader(String name, String value) {
        if (name.equals("CC") || name.equals("BCC")) {
            throw new IllegalArgumentException(
                    "the metadata '" + name + "' is a header that RabbitMQ keeps for routing (expected: another name)");
        } else if (!isShort(name)) {
            throw new IllegalArgumentException(
                    "a name in the metadata is too long (expected: at most " + MAX_SHORT_TEXT + " bytes)");
        } else if (TEXT_PROPERTIES.contains(name.toLowerCase(Locale.ROOT)) && !isShort(value)) {
            throw new IllegalArgumentException(
                    "the metadata '" + name + "' is too long (expected: at most " + MAX_SHORT_TEXT + " bytes)");
        }
    }

    private static void checkSize(Map<String, String> metadata) {
        long size = metadata.entrySet().stream()
                .mapToLong(header -> HEADER_OVERHEAD + bytes(header.getKey()) + bytes(header.getValue()))
                .sum();
        if (size > MAX_HEADERS) {
            throw new IllegalArgumentException(
                    "the metadata have " + size + " bytes (expected: at most " + MAX_HEADERS + ")");
        }
    }

    private static boolean isShort(String text) {
        return bytes(text) <= MAX_SHORT_TEXT;
    }

    private static long bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Sets the properties that the metadata name, and returns the time to live. */
    private static @Nullable Duration apply(
            Map<String, String> metadata,
            BasicProperties.Builder properties,
            @Nullable Duration defaultTtl,
            Consumer<Map.Entry<String, String>> onInvalid) {
        Duration ttl = defaultTtl;
        for (Map.Entry<String, String> entry : metadata.entrySet()) {
            String value = entry.getValue();
            if (value.isEmpty()) {
                continue;
            }
            try {
                switch (entry.getKey().toLowerCase(Locale.ROOT)) {
                    case "contenttype" -> properties.contentType(value);
                    case "messageid" -> properties.messageId(value);
                    case "correlationid" -> properties.correlationId(value);
                    case "type" -> properties.type(value);
                    case "priority" -> properties.priority(priority(value));
                    case "ttl", "ttlinseconds" -> ttl = ttl(value);
                    default -> {}
                }
            } catch (IllegalArgumentException e) {
                onInvalid.accept(entry);
            }
        }
        return ttl;
    }

    private static @Nullable String expiration(@Nullable Duration ttl) {
        return ttl == null ? null : Long.toString((ttl.compareTo(MAX_TTL) < 0 ? ttl : MAX_TTL).toMillis());
    }

    /** A dead letter keeps all its metadata, is persistent and never expires. */
    static boolean isDeadLetter(Map<String, ?> metadata) {
        return metadata.containsKey(Subscription.DEAD_LETTER_REASON);
    }

    /** A CloudEvent in binary mode cannot be read without its attributes and its content type. */
    private static boolean hasAttributes(Map<String, ?> headers) {
        return headers.keySet().stream().anyMatch(name -> BinaryMode.attribute(name) != null);
    }

    /** How often a message came back to its quorum queue without an acknowledgement; 0 in other queues. */
    static long returns(BasicProperties properties) {
        return headers(properties).get(RETURNS) instanceof Number count ? count.longValue() : 0;
    }

    /** The properties for a copy of a received message, which is published straight to its queue. */
    static BasicProperties ofCopy(Envelope envelope, BasicProperties properties) {
        Map<String, Object> headers = new HashMap<>(headers(properties));
        headers.remove(RETURNS);
        headers.putIfAbsent(FIRST_KEY, envelope.getRoutingKey());
        // The server accepts no other user than that of the connection.
        return properties.builder().headers(headers).userId(null).build();
    }

    private static Map<String, Object> headers(BasicProperties properties) {
        Map<String, Object> headers = properties.getHeaders();
        return headers == null ? Map.of() : headers;
    }

    private static Duration ttl(String text) {
        Duration ttl = Durations.parseOrSeconds(text);
        if (ttl.isNegative() || ttl.isZero()) {
            throw new IllegalArgumentException("not positive");
        }
        return ttl;
    }

    private static int priority(String text) {
        return Math.max(0, Math.min(Integer.parseInt(text), MAX_PRIORITY));
    }

    /** As with Dapr. */
    private static void leaveOut(Map.Entry<String, String> entry) {
        LOG.warn("The metadata '{}' of a message is left out: '{}' is invalid", entry.getKey(), entry.getValue());
    }

    /** The metadata of a binding's event: the headers that are text, with names that are escaped to be those of HTTP headers. */
    static Map<String, String> readForBinding(BasicProperties properties) {
        Map<String, String> metadata = new TreeMap<>();
        headers(properties).forEach((name, value) -> {
            if (value instanceof LongString && !name.equals(FIRST_KEY)) {
                // Go escapes other characters than Java.
                String escaped = URLEncoder.encode(name, StandardCharsets.UTF_8)
                        .replace("*", "%2A")
                        .replace("%7E", "~");
                metadata.put(escaped, value.toString());
            }
        });
        return metadata;
    }

    /**
     * The metadata of a received message.
     *
     * @param isWhole whether it has all properties, and not only the keys for order and routing
     */
    static Map<String, String> read(String routingKey, BasicProperties properties, boolean isWhole) {
        Map<String, Object> headers = new HashMap<>(headers(properties));
        Object firstKey = headers.remove(FIRST_KEY);
        Map<String, String> metadata = new TreeMap<>();
        put(metadata, BrokerMessage.KEY, headers.get(BrokerMessage.KEY));
        put(metadata, BrokerMessage.ID, headers.remove(BrokerMessage.ID));
        put(metadata, DeadLetterMetadata.REPLAY_FOR, headers.remove(DeadLetterMetadata.REPLAY_FOR));
        String key = firstKey == null ? routingKey : firstKey.toString();
        put(metadata, ROUTING_KEY, key.isEmpty() ? null : key);
        if (hasAttributes(headers)) {
            put(metadata, "contentType", properties.getContentType());
            headers.forEach((name, value) -> put(metadata, name, BinaryMode.attribute(name) == null ? null : value));
        }
        if (isDeadLetter(headers)) {
            headers.forEach((name, value) -> put(metadata, name, value));
        } else if (isWhole) {
            put(metadata, PREFIX + "messageid", properties.getMessageId());
            put(metadata, PREFIX + "correlationid", properties.getCorrelationId());
            put(metadata, PREFIX + "type", properties.getType());
            put(metadata, PREFIX + "contenttype", properties.getContentType());
            headers.forEach((name, value) -> put(metadata, PREFIX + name, value));
        }
        return metadata;
    }

    private static void put(Map<String, String> metadata, String name, @Nullable Object value) {
        if (value instanceof Date time && BinaryMode.attribute(name) != null) {
            metadata.put(name, time.toInstant().toString());
        } else if (value != null) {
            metadata.put(
                    name, value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value.toString());
        }
    }
}
