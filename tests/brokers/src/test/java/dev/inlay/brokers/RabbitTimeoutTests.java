package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import dev.inlay.pubsub.MessageBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** The server's acknowledgement timeout must not delete an auto-delete queue. */
class RabbitTimeoutTests extends RabbitFixture {

    RabbitTimeoutTests(@TempDir Path folder) throws IOException {
        super(RabbitServer.start(folder, "{consumer_timeout, 5000}", "{channel_tick_interval, 100}"));
    }

    /** Runs before that of the fixture, which needs no server. */
    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void a_message_that_fails_for_longer_than_the_timeout_keeps_its_queue_and_its_place() throws Exception {
        AtomicBoolean isBroken = new AtomicBoolean(true);
        Map<String, List<String>> received =
                Map.of("own", new CopyOnWriteArrayList<>(), "foreign", new CopyOnWriteArrayList<>());
        Set<String> failed = ConcurrentHashMap.newKeySet();
        try (Connection connection = server.connect()) {
            Channel channel = connection.createChannel();
            // Only RabbitMQ 4 lets a queue lift the timeout.
            boolean isFour = String.valueOf(connection.getServerProperties().get("version"))
                    .startsWith("4.");
            // As Dapr and older releases declare it.
            channel.queueDeclare("app-foreign", true, false, true, Map.of("x-queue-type", "classic"));
            received.forEach((topic, texts) -> {
                MessageBroker broker =
                        open(isFour && topic.equals("own") ? Map.of() : Map.of("consumerTimeout", "500ms"));
                await(broker.createGroup(topic, ""));
                publishAll(broker, topic, 150, number -> "same");
                subscribe(broker, request(topic, Map.of("redeliveryMaxInterval", "100ms")), message -> {
                    if (isBroken.get()) {
                        failed.add(topic);
                        return Mono.error(new IllegalStateException("broken"));
                    }
                    return Mono.fromRunnable(() -> texts.add(text(message)));
                });
            });
            eventually(() -> assertThat(failed).hasSize(2));

            // A consumer that begins later shows when the timeout has passed.
            String witness = channel.queueDeclare().getQueue();
            channel.basicPublish("", witness, null, new byte[0]);
            channel.basicConsume(witness, false, new DefaultConsumer(channel));
            eventually(() -> assertThat(channel.getCloseReason()).hasMessageContaining("timed out"));
        }
        isBroken.set(false);

        List<String> all = IntStream.range(0, 150).mapToObj(Integer::toString).toList();
        eventually(() -> assertThat(received.values())
                .allSatisfy(texts -> assertThat(texts.stream().distinct()).containsExactlyElementsOf(all)));
    }
}
