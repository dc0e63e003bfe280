package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Return;
import dev.inlay.pubsub.BrokerMessage;
import java.util.Arrays;
import java.util.Map;

/**
 * A message as it is sent to the server.
 *
 * @param exchange empty for the default exchange, whose routing keys are the names of queues
 * @param isMandatory whether publishing fails if no queue gets the message. Otherwise the server confirms and discards it
 */
record Outgoing(String exchange, String routingKey, boolean isMandatory, BasicProperties properties, byte[] body) {

    /** @param defaultKey the routing key of a message without one */
    static Outgoing of(BrokerMessage message, String defaultKey, RabbitSettings settings) {
        Map<String, String> metadata = message.metadata();
        // Subscribers of a dead letter topic do not know the routing keys of the topics that lead there.
        boolean isDeadLetter = MessageProperties.isDeadLetter(metadata);
        return new Outgoing(
                message.topic(),
                isDeadLetter ? "" : metadata.getOrDefault(MessageProperties.ROUTING_KEY, defaultKey),
                isDeadLetter || metadata.containsKey(MessageProperties.REPLAYED),
                MessageProperties.of(message, settings),
                message.data());
    }

    /** The server returns a message without its number, so only the content tells which one it is. */
    boolean matches(Return returned) {
        return isMandatory
                && exchange.equals(returned.getExchange())
                && routingKey.equals(returned.getRoutingKey())
                && Arrays.equals(body, returned.getBody());
    }
}
