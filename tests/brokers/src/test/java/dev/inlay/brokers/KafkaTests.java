package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** What the Kafka component does when members come and go, messages fail and the broker is away. */
class KafkaTests {

    private static final int KEYS = 10;

    private static @Nullable KafkaServer server;

    private final List<MessageBroker> brokers = new ArrayList<>();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = KafkaServer.start(folder, "num.partitions=4", "auto.create.topics.enable=true");
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    void closeBrokers() {
        brokers.forEach(broker -> await(broker.close()));
    }

    @Test
    void each_message_is_delivered_once_and_in_order_while_members_join_and_leave() {
        MessageBroker publisher = open(Map.of());
        await(publisher.createGroup("shared", "shop"));
        List<String> received = new CopyOnWriteArrayList<>();
        Sinks.Empty<Void> stop = Sinks.empty();

        subscribe(open(Map.of()), "shared", Mono.never(), received);
        publish(publisher, "shared", 0, 500);
        subscribe(open(Map.of()), "shared", stop.asMono(), received);
        publish(publisher, "shared", 500, 1_000);
        Disposable third = subscribe(open(Map.of("consumerGroupRebalanceStrategy", "range")), "shared", received);
        publish(publisher, "shared", 1_000, 1_500);
        stop.tryEmitEmpty();
        publish(publisher, "shared", 1_500, 2_000);

        eventually(() -> assertThat(received).hasSizeGreaterThanOrEqualTo(2_000));
        assertThat(third.isDisposed()).isFalse();
        assertThat(received).doesNotHaveDuplicates();
        for (int key = 0; key < KEYS; key++) {
            int remainder = key;
            assertThat(received.stream().map(Integer::valueOf).filter(number -> number % KEYS == remainder))
                    .as("messages with key %d", key)
                    .isSorted();
        }
    }

    @Test
    void a_message_that_is_being_handled_stays_with_its_member_when_another_one_joins() {
        MessageBroker publisher = open(Map.of());
        await(publisher.createGroup("slow", "shop"));
        List<String> begun = new CopyOnWriteArrayList<>();
        Sinks.Empty<Void> done = Sinks.empty();
        MessageBroker.MessageHandler handler = message -> {
            begun.add(text(message));
            return text(message).equals("slow") ? done.asMono() : Mono.empty();
        };
        subscribe(open(Map.of()), "slow", Mono.never(), handler);
        await(publisher.publish(message("slow", "slow", "key")));
        await(publisher.publish(message("slow", "next", "key")));
        eventually(() -> assertThat(begun).containsExactly("slow"));

        List<String> others = new CopyOnWriteArrayList<>();
        subscribe(open(Map.of()), "slow", others);
        // The new member gets partitions of its own as soon as the group has been divided again.
        eventually(() -> {
            publish(publisher, "slow", 0, KEYS);
            assertThat(others).isNotEmpty();
        });
        assertThat(begun.stream().filter("slow"::equals)).hasSize(1);
        done.tryEmitEmpty();

        eventually(() ->
                assertThat(begun.contains("next") || others.contains("next")).isTrue());
    }

    @Test
    void a_message_that_always_fails_holds_up_its_own_partition_only() {
        MessageBroker broker = open(Map.of());
        await(broker.createGroup("poison", "shop"));
        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(
                broker,
                "poison",
                Mono.never(),
                message -> text(message).equals("poison")
                        ? Mono.error(new IllegalStateException("never"))
                        : Mono.fromRunnable(() -> received.add(text(message))));
        Map<String, String> first = Map.of("partitionNumber", "0");
        Map<String, String> second = Map.of("partitionNumber", "1");

        await(broker.publish(new BrokerMessage("poison", bytes("poison"), first)));
        await(broker.publish(new BrokerMessage("poison", bytes("behind"), first)));
        await(broker.publish(new BrokerMessage("poison", bytes("beside"), second)));

        eventually(() -> assertThat(received).containsExactly("beside"));
        eventually(
                () -> assertThat(await(broker.countWaiting("poison", "shop"))).isEqualTo(2));
        assertThat(await(broker.peek("poison", "shop", 10).map(KafkaTests::text).collectList()))
                .containsExactly("poison", "behind");
    }

    @Test
    void with_concurrency_a_message_that_fails_holds_up_its_key_only_and_is_not_committed() {
        MessageBroker broker = open(Map.of());
        await(broker.createGroup("keyed", "shop"));
        List<String> received = new CopyOnWriteArrayList<>();
        AtomicBoolean isBroken = new AtomicBoolean(true);
        Calls.nonBlocking(broker.subscribe(
                        new SubscribeRequest("keyed", "", Map.of("deliveryConcurrency", "4"), 1, Mono.never()),
                        message -> isBroken.get() && text(message).equals("a1")
                                ? Mono.error(new IllegalStateException("not now"))
                                : Mono.fromRunnable(() -> received.add(text(message)))))
                .subscribe();

        for (String text : List.of("a1", "a2", "b1", "b2")) {
            await(broker.publish(new BrokerMessage(
                    "keyed", bytes(text), Map.of("partitionNumber", "0", BrokerMessage.KEY, text.substring(0, 1)))));
        }

        eventually(() -> assertThat(received).containsExactly("b1", "b2"));
        assertThat(await(broker.countWaiting("keyed", "shop"))).isEqualTo(4);
        isBroken.set(false);
        eventually(() -> assertThat(received).containsExactly("b1", "b2", "a1", "a2"));
    }

    @Test
    void a_message_is_given_up_after_the_retries_that_the_manifest_allows() {
        MessageBroker broker = open(Map.of("backOffDuration", "1ms", "backOffMaxRetries", "2"));
        await(broker.createGroup("limited", "shop"));
        List<String> attempts = new CopyOnWriteArrayList<>();
        subscribe(broker, "limited", Mono.never(), message -> {
            attempts.add(text(message));
            return text(message).equals("poison") ? Mono.error(new IllegalStateException("never")) : Mono.empty();
        });

        await(broker.publish(message("limited", "poison", "key")));
        await(broker.publish(message("limited", "behind", "key")));

        eventually(
                () -> assertThat(await(broker.countWaiting("limited", "shop"))).isZero());
        assertThat(attempts).containsExactly("poison", "poison", "poison", "behind");
    }

    @Test
    void publishing_and_delivery_continue_when_the_broker_is_back() {
        // On a busy machine, the restart takes longer than a message waits by default.
        MessageBroker broker = open(Map.of("readTimeout", "2m"));
        await(broker.createGroup("away", "shop"));
        List<String> received = new CopyOnWriteArrayList<>();
        Disposable subscription = subscribe(broker, "away", received);
        publish(broker, "away", 0, 10);
        eventually(() -> assertThat(received).hasSize(10));

        kafka().kill();
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        List<String> published = new CopyOnWriteArrayList<>();
        Disposable sent = broker.publish(message("away", "meanwhile", "key"))
                .subscribe(done -> {}, failures::add, () -> published.add("meanwhile"));
        kafka().restart();

        eventually(() -> assertThat(sent.isDisposed()).isTrue());
        assertThat(failures).isEmpty();
        publish(broker, "away", 10, 20);
        eventually(() -> assertThat(received).contains("meanwhile", "19"));
        assertThat(subscription.isDisposed()).isFalse();
    }

    @Test
    void a_graceful_restart_loses_nothing_and_health_is_down_meanwhile() {
        MessageBroker broker = open(Map.of());
        MessageBroker probed = open(Map.of("readTimeout", "2s"));
        try (SteadyFlow flow = new SteadyFlow(broker, "restart")) {
            flow.awaitService();

            kafka().stop();
            Throwable health = failureOf(probed.ping());
            kafka().restart();

            flow.awaitService();
            assertThat(health).hasMessageContaining(kafka().address());
            eventually(() -> assertThat(await(probed.ping().thenReturn(true).onErrorReturn(false)))
                    .isTrue());
            flow.assertNothingLost();
        }
    }

    @Test
    void a_change_of_leader_loses_nothing(@TempDir Path folder) throws Exception {
        MessageBroker broker = open(Map.of());
        // The topic of the offsets is created now, on the broker that stays.
        await(broker.createGroup("before", "shop"));
        try (KafkaServer leader = kafka().addBroker(folder);
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka().address()))) {
            eventually(() -> assertThat(admin.describeCluster().nodes().get()).hasSize(2));
            admin.createTopics(List.of(new NewTopic("leader", Map.of(0, List.of(2, 1), 1, List.of(2, 1)))))
                    .all()
                    .get();
            try (SteadyFlow flow = new SteadyFlow(broker, "leader")) {
                flow.awaitService();

                leader.stop();

                flow.awaitService();
                await(broker.ping());
                flow.assertNothingLost();
            }
        }
    }

    /** A subscriber, and a publisher that sends the next number when the last one is confirmed or has failed. */
    private static final class SteadyFlow implements AutoCloseable {

        private final Queue<String> confirmed = new ConcurrentLinkedQueue<>();
        private final Set<String> received = ConcurrentHashMap.newKeySet();
        private final AtomicInteger numbers = new AtomicInteger();
        private final Disposable subscription;
        private final Disposable publishing;

        SteadyFlow(MessageBroker broker, String topic) {
            await(broker.createGroup(topic, "shop"));
            subscription = subscribe(
                    broker, topic, Mono.never(), message -> Mono.fromRunnable(() -> received.add(text(message))));
            publishing = Mono.fromSupplier(() -> Integer.toString(numbers.incrementAndGet()))
                    .flatMap(number -> broker.publish(message(topic, number, number))
                            .doOnSuccess(done -> confirmed.add(number))
                            .onErrorComplete())
                    .repeat()
                    .subscribe();
        }

        /** Waits for numbers that are published from now on. */
        void awaitService() {
            int last = numbers.get();
            eventually(() -> assertThat(received.stream()
                            .filter(number -> Integer.parseInt(number) > last)
                            .count())
                    .isGreaterThan(KEYS));
        }

        void assertNothingLost() {
            publishing.dispose();
            eventually(() -> assertThat(confirmed.stream().filter(number -> !received.contains(number)))
                    .isEmpty());
        }

        @Override
        public void close() {
            publishing.dispose();
            subscription.dispose();
        }
    }

    @Test
    void publishing_fails_with_the_address_when_no_broker_answers() {
        MessageBroker broker = open(Map.of("readTimeout", "1s"));
        publish(broker, "down", 0, 1);
        kafka().kill();

        Throwable failure = failureOf(broker.publish(message("down", "lost", "key")));
        kafka().restart();

        assertThat(failure).hasMessageContaining(kafka().address());
        publish(broker, "down", 1, 2);
    }

    private MessageBroker open(Map<String, String> fields) {
        MessageBroker broker = TestManifest.of("pubsub.kafka")
                .with("brokers", kafka().address())
                .with("authType", "none")
                .with("consumerGroup", "shop")
                .with(fields)
                .create(MessageBroker.class);
        brokers.add(broker);
        await(broker.init());
        return broker;
    }

    private static Disposable subscribe(MessageBroker broker, String topic, List<String> received) {
        return subscribe(broker, topic, Mono.never(), received);
    }

    private static Disposable subscribe(MessageBroker broker, String topic, Mono<Void> stop, List<String> received) {
        return subscribe(broker, topic, stop, message -> Mono.fromRunnable(() -> received.add(text(message))));
    }

    private static Disposable subscribe(
            MessageBroker broker, String topic, Mono<Void> stop, MessageBroker.MessageHandler handler) {
        return Calls.nonBlocking(broker.subscribe(new SubscribeRequest(topic, "", Map.of(), 1, stop), handler))
                .subscribe();
    }

    /** Publishes numbers, in order for each of the keys. */
    private static void publish(MessageBroker broker, String topic, int from, int to) {
        await(Flux.fromStream(IntStream.range(from, to).boxed())
                .flatMapSequential(
                        number -> broker.publish(message(topic, number.toString(), "key-" + number % KEYS)), KEYS)
                .then());
    }

    private static BrokerMessage message(String topic, String text, String key) {
        return new BrokerMessage(topic, bytes(text), Map.of(BrokerMessage.KEY, key));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    private static KafkaServer kafka() {
        return Objects.requireNonNull(server, "started before all tests");
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
