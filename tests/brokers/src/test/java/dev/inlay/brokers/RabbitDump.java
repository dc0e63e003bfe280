package dev.inlay.brokers;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.inlay.codec.JsonCodec;
import dev.inlay.formats.Fixture;
import dev.inlay.testkit.internal.component.Calls;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A fixture of RabbitMQ. Each character of a message's body is one byte. */
record RabbitDump(
        List<Declaration> exchanges, List<Declaration> queues, List<Binding> bindings, List<Message> messages) {

    record Declaration(String name, String type, boolean durable, boolean autoDelete, Map<String, Object> arguments) {}

    record Binding(String source, String destination, String routingKey) {}

    record Message(
            String exchange,
            String routingKey,
            String contentType,
            int deliveryMode,
            @Nullable String expiration,
            Map<String, Object> headers,
            String body) {}

    static void load(String fixture, RabbitServer server) throws Exception {
        RabbitDump dump = Objects.requireNonNull(JsonCodec.standard()
                .decode(new Fixture(fixture).text().getBytes(StandardCharsets.UTF_8), RabbitDump.class));
        try (Connection connection = server.connect()) {
            dump.declareAndPublish(connection.createChannel());
        }
    }

    private void declareAndPublish(Channel channel) throws Exception {
        for (Declaration exchange : exchanges) {
            channel.exchangeDeclare(
                    exchange.name(), exchange.type(), exchange.durable(), exchange.autoDelete(), exchange.arguments());
        }
        for (Declaration queue : queues) {
            channel.queueDeclare(queue.name(), queue.durable(), false, queue.autoDelete(), queue.arguments());
        }
        for (Binding binding : bindings) {
            channel.queueBind(binding.destination(), binding.source(), binding.routingKey());
        }
        channel.confirmSelect();
        for (Message message : messages) {
            channel.basicPublish(
                    message.exchange(),
                    message.routingKey(),
                    new AMQP.BasicProperties.Builder()
                            .contentType(message.contentType())
                            .deliveryMode(message.deliveryMode())
                            .expiration(message.expiration())
                            .headers(message.headers())
                            .build(),
                    message.body().getBytes(StandardCharsets.ISO_8859_1));
        }
        channel.waitForConfirmsOrDie(Calls.TIMEOUT.toMillis());
    }
}
