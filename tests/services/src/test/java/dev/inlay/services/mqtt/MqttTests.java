package dev.inlay.services.mqtt;

import static dev.inlay.internal.pubsub.Subscription.Type.PROGRAMMATIC;
import static dev.inlay.services.mqtt.MqttFixture.eventually;
import static dev.inlay.services.mqtt.MqttFixture.into;
import static dev.inlay.services.mqtt.MqttFixture.publish;
import static dev.inlay.services.mqtt.MqttFixture.subscribe;
import static dev.inlay.services.mqtt.MqttFixture.subscribed;
import static dev.inlay.services.mqtt.MqttFixture.text;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.pubsub.Subscription.Route;
import dev.inlay.internal.pubsub.TopicRegistry;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.services.mqtt.MqttFixture.Subscription;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** What the guide promises of sessions, topics and connections. */
class MqttTests {

    private static final Map<String, String> NONE = Map.of();

    /** The server sends without waiting for acknowledgements, so that only the client limits its memory. */
    @RegisterExtension
    static final Mosquitto SERVER = new Mosquitto("max_inflight_messages 1000");

    @RegisterExtension
    final MqttFixture fixture = new MqttFixture(SERVER);

    private final String orders = fixture.name + "/orders";
    private final String payments = fixture.name + "/payments";
    private final List<String> received = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void a_failing_message_and_those_behind_it_outlast_a_restart_of_the_server(String qos) {
        MessageBroker broker = fixture.open(Map.of("qos", qos));
        AtomicInteger attempts = new AtomicInteger();
        Subscription failing = subscribed(broker, orders, NONE, message -> {
            attempts.incrementAndGet();
            return Mono.error(new IllegalStateException("not now"));
        });
        publish(broker, orders, "first");
        publish(broker, orders, "second");
        eventually(() -> assertThat(attempts).hasValueGreaterThan(1));

        SERVER.stop();
        assertThat(failing.end()).failsWithin(Calls.TIMEOUT);
        eventually(() -> assertThat(failureOf(broker.ping())).hasMessageContaining("cannot connect"));
        SERVER.start();
        subscribe(broker, orders, NONE, into(received));

        eventually(() -> assertThat(received).containsExactly("first", "second"));
    }

    @Test
    void a_server_that_has_vanished_is_noticed_and_the_unacknowledged_message_comes_again() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(SERVER.port)) {
            MessageBroker broker =
                    fixture.open(Map.of("url", SERVER.url("mqtt", "127.0.0.1", proxy.port()), "keepAlive", "2"));
            Subscription first = subscribed(
                    broker,
                    orders,
                    NONE,
                    message -> into(received).handle(message).then(Mono.never()));
            publish(broker, orders, "order");
            eventually(() -> assertThat(received).containsExactly("order"));

            proxy.silencePresent();

            assertThat(first.end())
                    .failsWithin(Calls.TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("is lost");
            subscribe(broker, orders, NONE, into(received));
            eventually(() -> assertThat(received).containsExactly("order", "order"));
        }
    }

    @Test
    void with_qos_0_a_failed_message_is_given_up() {
        MessageBroker broker = fixture.open(Map.of("qos", "0"));
        subscribed(broker, orders, NONE, message -> {
            received.add(text(message));
            return Mono.error(new IllegalStateException("never"));
        });

        publish(broker, orders, "first");
        publish(broker, orders, "second");

        eventually(() -> assertThat(received).containsExactly("first", "second"));
        assertThat(broker.redelivers()).isFalse();
    }

    /** Leaves a session in which a payment waits before an order. */
    private void leaveSession() {
        MessageBroker earlier = fixture.open(NONE);
        Subscription first = subscribed(earlier, orders, NONE, into(received));
        subscribed(earlier, payments, NONE, into(received)).stop();
        first.stop();
        publish(earlier, payments, "payment");
        publish(earlier, orders, "order");
    }

    @Test
    void a_message_waits_for_a_subscription_that_is_made_later_also_over_another_restart() {
        leaveSession();
        MessageBroker broker = fixture.open(NONE);
        subscribed(broker, orders, NONE, into(received)).stop();
        assertThat(received).containsExactly("order");

        subscribed(broker, orders, NONE, message -> Mono.empty());
        subscribe(broker, payments, NONE, into(received));

        eventually(() -> assertThat(received).containsExactly("order", "payment"));
    }

    @Test
    void the_messages_of_a_topic_without_subscriber_are_discarded_if_the_manifest_says_so() {
        leaveSession();
        MessageBroker broker = fixture.open(Map.of("discardUnclaimedAfter", "1ms"));

        // The payment fills the window, so the next messages are read only when it is gone.
        subscribed(broker, orders, Map.of("deliveryWindowBytes", "1"), into(received));
        publish(broker, orders, "next order");
        eventually(() -> assertThat(received).contains("next order"));
        subscribed(broker, payments, NONE, into(received));

        assertThat(received).containsExactly("order", "next order");
    }

    @Test
    void a_cancelled_subscription_leaves_its_message_to_the_next_one_on_the_same_connection() {
        MessageBroker broker = fixture.open(NONE);
        Subscription other = subscribed(broker, payments, NONE, into(received));
        Subscription cancelled = subscribed(
                broker, orders, NONE, message -> into(received).handle(message).then(Mono.never()));
        publish(broker, orders, "order");
        eventually(() -> assertThat(received).containsExactly("order"));

        cancelled.end().cancel(false);
        subscribe(broker, orders, NONE, into(received));

        eventually(() -> assertThat(received).containsExactly("order", "order"));
        assertThat(other.end()).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cleanSession", "unsubscribeOnClose"})
    void nothing_is_kept_for_a_subscription_that_does_not_want_it(String field) {
        boolean isClean = field.equals("cleanSession");
        MessageBroker broker = fixture.open(Map.of("cleanSession", Boolean.toString(isClean)));
        subscribed(broker, orders, isClean ? NONE : Map.of(field, "true"), into(received))
                .stop();

        publish(broker, orders, "in between");
        subscribed(broker, orders, NONE, into(received));

        assertThat(received).isEmpty();
    }

    @Test
    void an_instance_that_is_replaced_by_another_with_its_client_id_says_so_and_can_still_publish() {
        MessageBroker first = fixture.open(NONE);
        Subscription replaced = subscribed(first, orders, NONE, message -> Mono.never());

        subscribed(fixture.open(NONE), orders, NONE, into(received));

        assertThat(replaced.end())
                .failsWithin(Calls.TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("with the same id, '" + fixture.name + "'");
        publish(first, orders, "order");
        eventually(() -> assertThat(received).containsExactly("order"));
    }

    @Test
    void instances_with_ids_of_their_own_share_a_shared_subscription() {
        MessageBroker broker = fixture.open(NONE);
        List<String> others = new CopyOnWriteArrayList<>();
        subscribed(broker, "$share/shop/" + orders, NONE, into(received));
        subscribed(broker, "$share/shop/" + orders, Map.of("consumerID", fixture.name + "-2"), into(others));

        List<String> sent = IntStream.range(0, 10).mapToObj(Integer::toString).toList();
        sent.forEach(text -> publish(broker, orders, text));

        eventually(() -> assertThat(List.of(received, others))
                .allMatch(texts -> !texts.isEmpty())
                .flatMap(texts -> texts)
                .containsExactlyInAnyOrderElementsOf(sent));
    }

    @Test
    void a_wildcard_subscription_gets_the_topic_and_the_retained_flag_and_a_failing_topic_lets_others_pass() {
        MessageBroker broker = fixture.open(NONE);
        await(broker.publish(new BrokerMessage(orders, new byte[] {'1'}, Map.of("retain", "true"))));
        subscribed(
                broker,
                fixture.name + "/+",
                NONE,
                message -> text(message).equals("poison")
                        ? Mono.error(new IllegalStateException("never"))
                        : Mono.fromRunnable(() -> received.add(message.topic() + " " + message.metadata())));

        publish(broker, orders, "poison");
        publish(broker, payments, "2");

        eventually(() -> assertThat(received)
                .containsExactlyInAnyOrder(orders + " {retained=true}", payments + " {retained=false}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void a_full_window_makes_the_server_wait_and_handlers_can_still_publish(String qos) {
        MessageBroker broker = fixture.open(Map.of("qos", qos));
        Queue<MonoSink<Void>> running = new ConcurrentLinkedQueue<>();
        subscribed(
                broker,
                orders,
                Map.of("deliveryWindowBytes", "500000", "deliveryConcurrency", "100"),
                message -> Mono.create(running::add));
        await(Flux.range(0, 20)
                .concatMap(number -> broker.publish(new BrokerMessage(orders, new byte[200_000], NONE)))
                .then());

        for (int finished = 0; finished < 20; finished++) {
            int expected = Math.min(3, 20 - finished);
            eventually(() -> assertThat(running).hasSizeGreaterThanOrEqualTo(expected));
            publish(broker, payments, "from a handler");
            // The third one exceeds the window.
            assertThat(running).hasSize(expected);
            running.remove().success();
        }
    }

    @Test
    void a_runtime_gets_the_raw_message_of_a_device_and_passes_it_to_the_dead_letter_topic_when_it_fails() {
        MessageBroker device = fixture.open(Map.of("consumerID", fixture.name + "-device"));
        String letters = fixture.name + "-letters";
        subscribed(device, letters, NONE, into(received));
        await(device.publish(new BrokerMessage(orders, new byte[] {'4', '2'}, Map.of("retain", "true"))));
        List<Object> data = new CopyOnWriteArrayList<>();
        EventHandler failing = new EventHandler() {
            @Override
            public Type dataType() {
                return String.class;
            }

            @Override
            public Mono<Void> handle(List<Received> events) {
                data.add(String.valueOf(events.get(0).event().data()));
                return Mono.error(new IllegalStateException("never"));
            }
        };
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                .component(ComponentManifest.of(
                        "pubsub", "pubsub.mqtt", "v1", Map.of("url", SERVER.url()), ResourceSource.of("the test")))
                .build();
        runtime.client(TopicRegistry.class)
                .register(
                        new dev.inlay.internal.pubsub.Subscription(
                                "pubsub",
                                fixture.name + "/#",
                                List.of(new Route("", "fail")),
                                letters,
                                Map.of("rawPayload", "true"),
                                PROGRAMMATIC),
                        Map.of("fail", failing));
        try {
            await(runtime.start());
            await(runtime.startInbound(AppHealth.alwaysHealthy()));

            eventually(() -> assertThat(received).hasSize(1));
            assertThat(data).containsExactly("42");
        } finally {
            await(runtime.stop());
        }
    }

    @Test
    void a_window_that_stays_full_does_not_cost_the_connection() {
        MessageBroker broker = fixture.open(Map.of("keepAlive", "2s"));
        // Longer than the client waits for the reply to a ping.
        Duration handling = Duration.ofMillis(4200);
        Subscription slow = subscribed(
                broker,
                orders,
                Map.of("deliveryWindowBytes", "1"),
                message -> Mono.delay(handling).then(into(received).handle(message)));

        publish(broker, orders, "slow");

        eventually(() -> assertThat(received).containsExactly("slow"));
        assertThat(slow.end()).isNotDone();
    }

    @Test
    void messages_pass_through_a_web_socket() {
        MessageBroker broker =
                fixture.open(Map.of("url", SERVER.url("ws", "127.0.0.1", SERVER.webSocketPort) + "/mqtt"));
        subscribed(broker, orders, NONE, into(received));

        publish(broker, orders, "order");

        eventually(() -> assertThat(received).containsExactly("order"));
    }

    @Test
    void a_message_whose_confirmation_is_lost_fails_and_the_next_one_has_a_new_connection() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(SERVER.port)) {
            subscribed(fixture.open(NONE), orders, NONE, into(received));
            MessageBroker broker = fixture.open(Map.of("url", SERVER.url("mqtt", "127.0.0.1", proxy.port())));
            proxy.swallowReplies();
            var unconfirmed = broker.publish(new BrokerMessage(orders, new byte[] {'1'}, NONE))
                    .toFuture();
            eventually(() -> assertThat(received).containsExactly("1"));

            proxy.cut();
            proxy.passReplies();

            assertThat(unconfirmed)
                    .failsWithin(Calls.TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("has not confirmed");
            publish(broker, orders, "2");
            eventually(() -> assertThat(received).containsExactly("1", "2"));
        }
    }

    @Test
    void a_message_without_a_confirmation_fails_after_20_seconds_and_the_next_one_has_a_new_connection()
            throws IOException {
        List<Throwable> dropped = new CopyOnWriteArrayList<>();
        Hooks.onErrorDropped(dropped::add);
        try (TcpProxy proxy = TcpProxy.to(SERVER.port)) {
            subscribed(fixture.open(NONE), orders, NONE, into(received));
            // So long that the keep-alive cannot end the call.
            MessageBroker broker =
                    fixture.open(Map.of("url", SERVER.url("mqtt", "127.0.0.1", proxy.port()), "keepAlive", "1h"));
            proxy.silencePresent();

            await(broker.publish(new BrokerMessage(orders, new byte[] {'1'}, NONE))
                    .onErrorResume(
                            error -> String.valueOf(error.getMessage())
                                    .endsWith("has not confirmed the message within 20 s"),
                            late -> broker.publish(new BrokerMessage(orders, new byte[] {'2'}, NONE))));

            eventually(() -> assertThat(received).containsExactly("1", "2"));
            assertThat(dropped).isEmpty();
        } finally {
            Hooks.resetOnErrorDropped();
        }
    }

    @Test
    void tls_shows_the_client_certificate_and_verifies_the_authority_and_the_host_name() {
        Map<String, String> tls = Map.of(
                "url", SERVER.url("ssl", "127.0.0.1", SERVER.tlsPort),
                "caCert", SERVER.certificate.authority(),
                "clientCert", SERVER.certificate.certificate(),
                "clientKey", SERVER.certificate.key());

        subscribed(fixture.open(tls), orders, NONE, into(received)).stop();

        assertThat(failureWith(tls, "caCert", TestCertificate.create().authority()))
                .hasMessageContaining("cannot connect");
        assertThat(failureWith(tls, "url", SERVER.url("ssl", "localhost", SERVER.tlsPort)))
                .hasMessageContaining("matching localhost");
        assertThat(failureWith(tls, "clientCert", "")).hasMessageContaining("cannot connect");
    }

    private Throwable failureWith(Map<String, String> metadata, String field, String value) {
        Map<String, String> changed = new HashMap<>(metadata);
        changed.put(field, value);
        return failureOf(fixture.create(changed).init());
    }
}
