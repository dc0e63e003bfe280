package dev.inlay.services.mqtt;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Opens brokers and subscriptions for one test, and closes them after it. */
final class MqttFixture implements AfterEachCallback {

    private static final String PROBE = "probe";

    /** For client ids and topics. */
    final String name = UUID.randomUUID().toString();

    private final Mosquitto server;
    private final List<MessageBroker> brokers = new ArrayList<>();

    /** @param stopRequest tells the broker to stop */
    record Subscription(CompletableFuture<Void> end, Sinks.Empty<Void> stopRequest, AtomicBoolean isProbed) {

        void stop() {
            stopRequest.tryEmitEmpty();
            assertThat(end).succeedsWithin(Calls.TIMEOUT);
        }
    }

    MqttFixture(Mosquitto server) {
        this.server = server;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        brokers.forEach(broker -> await(broker.close()));
    }

    MessageBroker create(Map<String, String> metadata) {
        MessageBroker broker = TestManifest.of("pubsub.mqtt3")
                .with("url", server.url())
                .with("consumerID", name)
                .with(metadata)
                .create(MessageBroker.class);
        brokers.add(broker);
        return broker;
    }

    MessageBroker open(Map<String, String> metadata) {
        MessageBroker broker = create(metadata);
        await(broker.init());
        return broker;
    }

    static Subscription subscribe(
            MessageBroker broker, String filter, Map<String, String> metadata, MessageHandler handler) {
        Sinks.Empty<Void> stop = Sinks.empty();
        AtomicBoolean isProbed = new AtomicBoolean();
        Mono<Void> end = broker.subscribe(
                new SubscribeRequest(filter, "", metadata, 1, stop.asMono()),
                message -> text(message).equals(PROBE)
                        ? Mono.fromRunnable(() -> isProbed.set(true))
                        : handler.handle(message));
        return new Subscription(Calls.nonBlocking(end).toFuture(), stop, isProbed);
    }

    /** Returns when the server has the subscription. */
    static Subscription subscribed(
            MessageBroker broker, String filter, Map<String, String> metadata, MessageHandler handler) {
        Subscription subscription = subscribe(broker, filter, metadata, handler);
        String topic = filter.replaceFirst("^\\$share/[^/]+/", "").replaceAll("[+#]", PROBE);
        eventually(() -> {
            publish(broker, topic, PROBE);
            assertThat(subscription.isProbed()).isTrue();
        });
        return subscription;
    }

    static MessageHandler into(List<String> received) {
        return message -> Mono.fromRunnable(() -> received.add(text(message)));
    }

    static void publish(MessageBroker broker, String topic, String text) {
        await(broker.publish(new BrokerMessage(topic, text.getBytes(StandardCharsets.UTF_8), Map.of())));
    }

    static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(assertion);
    }
}
