package dev.inlay.component.rabbitmq.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.pubsub.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a consumer group for a topic. Names and arguments are those of Dapr's component, because RabbitMQ rejects a
 * client that declares an existing queue with other arguments.
 *
 * @param topic its exchange; empty for a queue that gets its messages by its name
 * @param isExclusive whether it belongs to the connection that declares it, and ends with it
 * @param isDeletedWhenUnused whether RabbitMQ deletes the queue after its last consumer. Not for groups of the runtime itself, which
 *     come and go
 * @param arguments those that the queue is declared with
 * @param routingKeys those that bind it to the exchange of its topic
 */
record QueuePlan(
        String topic,
        String name,
        boolean isDurable,
        boolean isExclusive,
        boolean isDeletedWhenUnused,
        Map<String, Object> arguments,
        List<String> routingKeys) {

    /** What a subscription can set in its metadata. */
    private static final List<MetadataField> FIELDS = List.of(
            MetadataField.string("queueName"),
            MetadataField.string("queueType").withDefault("classic").oneOf("classic", "quorum"),
            MetadataField.bool("singleActiveConsumer"),
            MetadataField.number("maxPriority"),
            MetadataField.number("maxLen"),
            MetadataField.number("maxLenBytes"),
            MetadataField.string(MessageProperties.ROUTING_KEY).withDefault(""));

    private static final long MAX_PRIORITY = 255;

    /**
     * @param group the consumer group; empty for the component's own
     * @param subscription the metadata of the subscription
     * @throws InvalidComponentException if a value is invalid
     */
    static QueuePlan of(String topic, String group, Map<String, String> subscription, RabbitSettings settings) {
        ComponentMetadata metadata = ComponentMetadata.of(FIELDS, subscription);
        String name = metadata.find("queueName");
        if (name == null) {
            name = (group.isEmpty() ? settings.consumerId() : group) + "-" + topic;
        }
        // Dead letters stay until someone acts.
        boolean isForDeadLetters = group.equals(Subscription.DEAD_LETTER_GROUP);
        Map<String, Object> arguments = isForDeadLetters ? new TreeMap<>() : limits(settings);
        String type = metadata.find("queueType");
        arguments.put("x-queue-type", type == null ? "classic" : type.toLowerCase(Locale.ROOT));
        if (metadata.flag("singleActiveConsumer")) {
            arguments.put("x-single-active-consumer", true);
        }
        Long priority = count(metadata, "maxPriority");
        if (priority != null) {
            arguments.put("x-max-priority", Math.min(priority, MAX_PRIORITY));
        }
        put(arguments, "x-max-length", count(metadata, "maxLen"));
        put(arguments, "x-max-length-bytes", count(metadata, "maxLenBytes"));
        if (settings.hasDeadLetters() && !isForDeadLetters) {
            arguments.put("x-dead-letter-exchange", deadLetterExchange(name));
        }
        return new QueuePlan(
                topic,
                name,
                settings.isDurable() || isForDeadLetters,
                false,
                settings.deletedWhenUnused() && group.isEmpty(),
                arguments,
                List.of(metadata.get(MessageProperties.ROUTING_KEY).split(",", -1)));
    }

    /**
     * The queue of a binding.
     *
     * @throws InvalidComponentException if a value is invalid
     */
    static QueuePlan ofBinding(ComponentMetadata metadata) {
        Map<String, Object> arguments = new TreeMap<>();
        Duration ttl = metadata.duration("ttl");
        if (ttl != null && ttl.toMillis() < 1) {
            throw new InvalidComponentException("metadata field 'ttl' is " + metadata.get("ttl")
                    + " (expected: a positive duration, or a number of seconds)");
        } else if (ttl != null) {
            arguments.put("x-message-ttl", ttl.toMillis());
        }
        Long priority = count(metadata, "maxPriority");
        if (priority != null) {
            arguments.put("x-max-priority", Math.min(priority, MAX_PRIORITY));
        }
        return new QueuePlan(
                "",
                metadata.get("queueName"),
                metadata.flag("durable"),
                metadata.flag("exclusive"),
                metadata.flag("deleteWhenUnused"),
                arguments,
                List.of());
    }

    /** The arguments that follow from the component, which its dead letter queues have, too. */
    static Map<String, Object> limits(RabbitSettings settings) {
        Map<String, Object> arguments = new TreeMap<>();
        put(arguments, "x-max-length", settings.maxLength());
        put(arguments, "x-max-length-bytes", settings.maxBytes());
        return arguments;
    }

    private static @Nullable Long count(ComponentMetadata metadata, String field) {
        Long value = metadata.number(field);
        if (value != null && value < 0) {
            throw new InvalidComponentException(
                    "metadata field '" + field + "' is " + value + " (expected: 0 or more)");
        }
        return value;
    }

    /** In the metadata 0 means no limit. For RabbitMQ it would mean a queue that keeps nothing. */
    private static void put(Map<String, Object> arguments, String name, @Nullable Long limit) {
        if (limit != null && limit > 0) {
            arguments.put(name, limit);
        } else if (limit != null) {
            arguments.remove(name);
        }
    }

    /** A routing key that leads to this queue. A binding key matches itself, even with wildcards. */
    String matchingKey() {
        return routingKeys.contains("") || routingKeys.contains("#") ? "" : routingKeys.get(0);
    }

    boolean isQuorum() {
        return "quorum".equals(arguments.get("x-queue-type"));
    }

    boolean hasSingleActiveConsumer() {
        return arguments.containsKey("x-single-active-consumer");
    }

    boolean hasDeadLetters() {
        return arguments.containsKey("x-dead-letter-exchange");
    }

    private static String deadLetterExchange(String queue) {
        return "dlx-" + queue;
    }

    String deadLetterExchange() {
        return deadLetterExchange(name);
    }

    String deadLetterQueue() {
        return "dlq-" + name;
    }
}
