package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.inlay.internal.time.Sessions;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Opens RabbitMQ components and subscriptions, and closes them after each test. */
abstract class RabbitFixture {

    static final Map<String, String> KEPT = Map.of("deletedWhenUnused", "false");

    private static final Duration PAUSE = Duration.ofMillis(100);

    final RabbitServer server;
    final List<Disposable> subscriptions = new ArrayList<>();

    private final List<MessageBroker> brokers = new ArrayList<>();

    RabbitFixture(RabbitServer server) {
        this.server = server;
    }

    @AfterEach
    final void closeBrokers() {
        subscriptions.forEach(Disposable::dispose);
        brokers.forEach(broker -> await(broker.close()));
    }

    static SubscribeRequest request(String topic, Map<String, String> metadata) {
        return new SubscribeRequest(topic, "", metadata, 1, Mono.never());
    }

    /** Blocks until the application's queue for a topic has so many consumers. */
    final void awaitConsumers(String topic, int count) throws Exception {
        try (Connection connection = server.connect()) {
            Awaitility.await().atMost(Calls.TIMEOUT).ignoreExceptions().until(() -> {
                try (Channel channel = connection.createChannel()) {
                    return channel.consumerCount("app-" + topic) == count;
                }
            });
        }
    }

    /** Publishes the numbers from 0, in order and without waiting for each. */
    static void publishAll(MessageBroker broker, String topic, int count, IntFunction<String> key) {
        await(Flux.range(0, count)
                .flatMap(number -> broker.publish(message(topic, number.toString(), key.apply(number))), count)
                .then());
    }

    final MessageBroker open(Map<String, String> metadata) {
        MessageBroker broker = TestManifest.of("pubsub.rabbitmq")
                .with("connectionString", server.uri())
                .with("reconnectWaitSeconds", "100ms")
                .with(metadata)
                .create(MessageBroker.class);
        brokers.add(broker);
        await(broker.init());
        return broker;
    }

    final Disposable subscribe(MessageBroker broker, String topic, MessageHandler handler) {
        return subscribe(broker, SubscribeRequest.of(topic), handler);
    }

    /** Subscribes again when the connection was lost, as the runtime does. */
    final Disposable subscribe(MessageBroker broker, SubscribeRequest request, MessageHandler handler) {
        Disposable subscription = Sessions.keepOpen(
                        Calls.nonBlocking(broker.subscribe(request, handler)), PAUSE, PAUSE, TimeSource.system())
                .subscribe();
        subscriptions.add(subscription);
        return subscription;
    }

    static void publish(MessageBroker broker, String topic, String text) {
        await(broker.publish(message(topic, text, "")));
    }

    static BrokerMessage message(String topic, String text, String key) {
        return new BrokerMessage(topic, text.getBytes(StandardCharsets.UTF_8), Map.of(BrokerMessage.KEY, key));
    }

    static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(assertion);
    }
}
