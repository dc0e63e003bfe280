package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.inlay.RuntimeOptions;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.pubsub.TopicRegistry;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Dead letters in RabbitMQ stay until they have been replayed, also with routing keys and limits. */
@ExtendWith(SharedRabbit.class)
class RabbitDeadLetterTests extends RabbitFixture {

    private static final Map<String, String> TOPIC_EXCHANGE =
            Map.of("exchangeKind", "topic", "deletedWhenUnused", "false");

    RabbitDeadLetterTests(RabbitServer server) {
        super(server);
    }

    @Test
    void a_replay_on_a_topic_exchange_has_the_routing_key_of_the_event(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("pubsub.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: pubsub}
                spec:
                  type: pubsub.rabbitmq
                  version: v1
                  metadata:
                  - {name: connectionString, value: "%s"}
                  - {name: exchangeKind, value: topic}
                  - {name: deletedWhenUnused, value: "false"}
                """.formatted(server.uri()));
        AtomicInteger deliveries = new AtomicInteger();
        EventHandler dropsOnce = new EventHandler() {
            @Override
            public Type dataType() {
                return String.class;
            }

            @Override
            public Mono<Void> handle(List<Received> events) {
                return deliveries.incrementAndGet() == 1
                        ? Mono.error(new DropEventException("sold out"))
                        : Mono.empty();
            }
        };
        MessageBroker broker = open(TOPIC_EXCHANGE);
        ManagedRuntime runtime = new RuntimeBuilder(
                        RuntimeOptions.of("app").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)))
                .build();
        try {
            runtime.start().block(Calls.TIMEOUT);
            runtime.client(TopicRegistry.class)
                    .register(
                            new Subscription(
                                    "pubsub",
                                    "routed",
                                    List.of(new Subscription.Route("", "here")),
                                    "routed-dead",
                                    Map.of("routingKey", "order.*"),
                                    Subscription.Type.PROGRAMMATIC),
                            Map.of("here", dropsOnce));
            runtime.serve(request ->
                            Mono.just(new InvokeResponse(404, MessageHeaders.empty(), MessageBody.of(new byte[0]))))
                    .block(Calls.TIMEOUT);
            runtime.startInbound(AppHealth.alwaysHealthy()).block(Calls.TIMEOUT);
            awaitConsumers("routed", 1);
            await(runtime.client(PublishClient.class)
                    .publish(
                            "pubsub",
                            "routed",
                            "tea",
                            PublishOptions.DEFAULT.withMetadata("routingKey", "order.placed")));
            eventually(() -> assertThat(deadLetters(broker, "routed-dead")).isEqualTo(1));

            try (Connection connection = server.connect()) {
                Channel channel = connection.createChannel();
                String witness = channel.queueDeclare().getQueue();
                channel.queueBind(witness, "routed", "order.placed");
                await(runtime.client(RawTopicClient.class).replay("pubsub", "routed"));

                eventually(() -> assertThat(deliveries).hasValue(2));
                eventually(() -> assertThat(channel.messageCount(witness)).isEqualTo(1));
            }
            assertThat(deadLetters(broker, "routed-dead")).isZero();
        } finally {
            runtime.stop().block(Calls.TIMEOUT);
        }
    }

    @Test
    void a_dead_letter_that_no_queue_would_get_is_not_replayed_and_stays() {
        MessageBroker broker = open(TOPIC_EXCHANGE);
        await(broker.createGroup("unbound-dead", Subscription.DEAD_LETTER_GROUP));
        await(broker.publish(letter("unbound-dead", Map.of("routingKey", "order.placed"))));

        Throwable failure = replay(broker, "unbound");

        assertThat(failure).hasMessageContaining("no queue is bound").hasMessageContaining("order.placed");
        eventually(() -> assertThat(deadLetters(broker, "unbound-dead")).isEqualTo(1));
    }

    @Test
    void a_dead_letter_without_routing_key_is_replayed_with_that_of_the_subscription() throws Exception {
        MessageBroker broker = open(TOPIC_EXCHANGE);
        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(
                broker,
                request("keyless", Map.of("routingKey", "order.*")),
                message -> Mono.fromRunnable(() -> received.add(text(message))));
        awaitConsumers("keyless", 1);
        await(broker.createGroup("keyless-dead", Subscription.DEAD_LETTER_GROUP));
        publish(broker, "keyless-dead", "old");

        assertThat(replay(broker, "keyless")).isNull();

        eventually(() -> assertThat(received).containsExactly("old"));
    }

    @Test
    void a_dead_letter_is_not_confirmed_unless_a_queue_has_it() {
        assertThat(failureOf(open(Map.of()).publish(letter("nowhere", Map.of()))))
                .hasMessageContaining("no queue is bound");
    }

    @Test
    void the_limits_of_the_component_do_not_apply_to_dead_letters() throws Exception {
        MessageBroker broker = open(Map.of("maxLen", "1", "ttlInSeconds", "1", "deliveryMode", "1"));
        await(broker.createGroup("limited", Subscription.DEAD_LETTER_GROUP));

        for (int i = 0; i < 3; i++) {
            await(broker.publish(letter("limited", Map.of("ttl", "1"))));
        }

        assertThat(deadLetters(broker, "limited")).isEqualTo(3);
        try (Connection connection = server.connect()) {
            BasicProperties properties = connection
                    .createChannel()
                    .basicGet("inlay-dead-letters-limited", true)
                    .getProps();
            assertThat(properties.getExpiration()).isNull();
            assertThat(properties.getDeliveryMode()).isEqualTo(2);
            assertThat(properties.getHeaders().get(Subscription.DEAD_LETTER_REASON))
                    .hasToString("sold out");
        }
    }

    /** Publishes the first dead letter of a topic again, as the runtime does. Returns the failure, if any. */
    private static @Nullable Throwable replay(MessageBroker broker, String topic) {
        Sinks.Empty<Void> stop = Sinks.empty();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        await(broker.subscribe(
                new SubscribeRequest(topic + "-dead", Subscription.DEAD_LETTER_GROUP, Map.of(), 1, stop.asMono()),
                letter -> {
                    stop.tryEmitEmpty();
                    Map<String, String> metadata = new HashMap<>(letter.metadata());
                    metadata.remove(Subscription.DEAD_LETTER_REASON);
                    return broker.publish(new BrokerMessage(topic, letter.data(), metadata))
                            .doOnError(failure::set);
                }));
        return failure.get();
    }

    private static BrokerMessage letter(String topic, Map<String, String> more) {
        Map<String, String> metadata = new HashMap<>(more);
        metadata.put(Subscription.DEAD_LETTER_REASON, "sold out");
        return new BrokerMessage(topic, new byte[0], metadata);
    }

    private static @Nullable Long deadLetters(MessageBroker broker, String topic) {
        return await(broker.countWaiting(topic, Subscription.DEAD_LETTER_GROUP));
    }
}
