package dev.inlay.component.rabbitmq.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Declares exchanges and queues as Dapr's component does. Its methods are for tasks of the connection. */
record RabbitTopology(RabbitConnection connection, RabbitSettings settings) {

    private static final Duration NO_TIMEOUT = Duration.ofDays(3650);

    /** The exchange of a topic has its name. */
    void declareExchange(String topic) throws IOException {
        connection.onChannel(channel -> channel.exchangeDeclare(
                topic, settings.exchangeKind(), settings.isDurable(), settings.deletesUnusedExchanges(), null));
    }

    /** The queue of a group with its exchange, its bindings and its queue for dead letters. */
    void declareQueue(QueuePlan queue) throws IOException {
        if (!queue.topic().isEmpty()) {
            declareExchange(queue.topic());
        }
        if (queue.hasDeadLetters()) {
            declareDeadLetters(queue);
        }
        Map<String, Object> arguments = new TreeMap<>(queue.arguments());
        // The acknowledgement timeout would cancel the last consumer, and so delete the queue. These versions do not
        // compare
        // the argument with that of other clients.
        if (queue.isDeletedWhenUnused() && connection.hasVersion(4, 0) && !connection.hasVersion(4, 3)) {
            arguments.put("x-consumer-timeout", NO_TIMEOUT.toMillis());
        }
        connection.onChannel(channel -> channel.queueDeclare(
                queue.name(), queue.isDurable(), queue.isExclusive(), queue.isDeletedWhenUnused(), arguments));
        connection.onChannel(channel -> {
            for (String routingKey : queue.routingKeys()) {
                channel.queueBind(queue.name(), queue.topic(), routingKey);
            }
        });
    }

    private void declareDeadLetters(QueuePlan queue) throws IOException {
        Map<String, Object> arguments = QueuePlan.limits(settings);
        arguments.put("x-queue-mode", "lazy");
        String exchange = queue.deadLetterExchange();
        String letters = queue.deadLetterQueue();
        connection.onChannel(
                channel -> channel.exchangeDeclare(exchange, "fanout", true, settings.deletesUnusedExchanges(), null));
        connection.onChannel(
                channel -> channel.queueDeclare(letters, true, false, settings.deletedWhenUnused(), arguments));
        connection.onChannel(channel -> channel.queueBind(letters, exchange, ""));
    }
}
