package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.RuntimeOptions;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** The records of other producers: transactions, compaction, tombstones and bytes that are no text. */
class KafkaRecordTests {

    private static final byte[] BINARY = {8, (byte) 0x96, 1};

    private static KafkaServer server;
    private static Producer<byte[], byte[]> producer;

    private final List<MessageBroker> brokers = new ArrayList<>();
    private final List<BrokerMessage> received = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = KafkaServer.start(folder, "transaction.state.log.num.partitions=1", "log.cleaner.backoff.ms=100");
        producer = producer(Map.of("bootstrap.servers", server.address()));
    }

    @AfterAll
    static void stopServer() {
        producer.close();
        server.close();
    }

    @AfterEach
    void closeBrokers() {
        brokers.forEach(broker -> await(broker.close()));
    }

    @Test
    void read_committed_leaves_out_aborted_and_open_transactions_and_no_lag_remains() throws Exception {
        MessageBroker broker = open(Map.of());
        try (Producer<byte[], byte[]> transactions =
                producer(Map.of("bootstrap.servers", server.address(), "transactional.id", "shop"))) {
            transactions.initTransactions();
            for (String text : List.of("first", "aborted", "second", "aborted")) {
                transactions.beginTransaction();
                transactions.send(record("paid", "key", text)).get();
                if (text.equals("aborted")) {
                    transactions.abortTransaction();
                } else {
                    transactions.commitTransaction();
                }
            }
            transactions.beginTransaction();
            transactions.send(record("paid", "key", "open")).get();
            assertThat(peek(broker, "paid", 2)).containsExactly("first", "second");
            assertThat(peek(open(Map.of("isolationLevel", "read_uncommitted")), "paid", 9))
                    .containsExactly("first", "aborted", "second", "aborted", "open");

            subscribe(broker, "paid");

            awaitNoLag(broker, "paid");
            assertThat(texts()).containsExactly("first", "second");
            transactions.commitTransaction();
        }
        eventually(() -> assertThat(texts()).containsExactly("first", "second", "open"));
        awaitNoLag(broker, "paid");
    }

    @Test
    void a_compacted_topic_is_read_across_its_gaps() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.address()))) {
            admin.createTopics(List.of(new NewTopic("prices", 1, (short) 1)
                            .configs(Map.of(
                                    "cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"))))
                    .all()
                    .get();
        }
        for (String text : List.of("a1", "b1", "b2", "b3", "c1")) {
            producer.send(record("prices", text.substring(0, 1), text)).get();
        }
        MessageBroker broker = open(Map.of());
        eventually(() -> {
            // Only segments that have a successor are compacted.
            producer.send(record("prices", "z", "z")).get();
            assertThat(peek(broker, "prices", 3)).containsExactly("a1", "b3", "c1");
        });

        subscribe(broker, "prices");

        awaitNoLag(broker, "prices");
        assertThat(texts()).startsWith("a1", "b3", "c1");
    }

    @Test
    void a_binary_mode_event_arrives_unchanged_and_so_does_its_dead_letter() throws Exception {
        ProducerRecord<byte[], byte[]> sent = new ProducerRecord<>("foreign", BINARY, BINARY);
        Map<String, String> attributes =
                Map.of("ce_specversion", "1.0", "ce_subject", "日本", "content-type", "application/x-protobuf");
        attributes.forEach((name, value) -> sent.headers().add(name, value.getBytes(UTF_8)));
        sent.headers().add("signature", BINARY);
        producer.send(sent).get();
        MessageBroker broker = open(Map.of());

        subscribe(broker, "foreign");

        eventually(() -> assertThat(received).hasSize(1));
        BrokerMessage message = received.get(0);
        assertThat(message.data()).isEqualTo(BINARY);
        assertThat(message.metadata())
                .containsAllEntriesOf(attributes)
                .containsEntry("__key", "%08%96%01")
                .containsEntry("signature", "%08%96%01");

        await(broker.publish(new BrokerMessage("dead", message.data(), message.metadata())));

        ConsumerRecord<byte[], byte[]> letter = firstRecord("dead");
        assertThat(letter.key()).isEqualTo(BINARY);
        assertThat(letter.value()).isEqualTo(BINARY);
        assertThat(letter.headers()).containsAll(sent.headers());
    }

    @Test
    void an_application_gets_tombstones_binary_keys_and_binary_mode_events_in_their_order(@TempDir Path folder)
            throws Exception {
        ProducerRecord<byte[], byte[]> binary = record("mixed", "key", "text");
        Map.of(
                        "ce_specversion",
                        "1.0",
                        "ce_id",
                        "1",
                        "ce_source",
                        "/till",
                        "ce_type",
                        "sale",
                        "content-type",
                        "text/plain")
                .forEach((name, value) -> binary.headers().add(name, value.getBytes(UTF_8)));
        for (ProducerRecord<byte[], byte[]> record : List.of(
                record("mixed", "key", null),
                binary,
                new ProducerRecord<>("mixed", BINARY, "{\"data\": \"last\"}".getBytes(UTF_8)))) {
            producer.send(record).get();
        }
        Files.writeString(folder.resolve("pubsub.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: pubsub}
                spec:
                  type: pubsub.kafka
                  version: v1
                  metadata:
                  - {name: brokers, value: "%s"}
                  - {name: authType, value: none}
                  - {name: initialOffset, value: oldest}
                """.formatted(server.address()));
        List<String> events = new CopyOnWriteArrayList<>();
        ManagedRuntime runtime = new RuntimeBuilder(
                        RuntimeOptions.of("app").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)))
                .build();
        try {
            runtime.start().block();
            runtime.serve(request -> request.method().equals("events")
                            ? request.body().toBytes(1 << 20).map(event -> {
                                events.add(SubscribingApplication.data(event) + " of "
                                        + request.headers().first("__key"));
                                return ok("");
                            })
                            : Mono.just(ok(
                                    request.method().equals("dapr/subscribe")
                                            ? "[{\"pubsubname\": \"pubsub\", \"topic\": \"mixed\", \"route\": \"/events\"}]"
                                            : "{}")))
                    .block();
            runtime.startInbound(AppHealth.alwaysHealthy()).block();

            eventually(() -> assertThat(events).containsExactly("null of key", "text of key", "last of %08%96%01"));
            awaitNoLag(open(Map.of()), "mixed");
        } finally {
            runtime.stop().block();
        }
    }

    private static InvokeResponse ok(String body) {
        return new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(body.getBytes(UTF_8)));
    }

    private MessageBroker open(Map<String, String> fields) {
        MessageBroker broker = TestManifest.of("pubsub.kafka")
                .with(Map.of("brokers", server.address(), "authType", "none", "initialOffset", "oldest"))
                .with(fields)
                .create(MessageBroker.class);
        brokers.add(broker);
        await(broker.init());
        return broker;
    }

    private void subscribe(MessageBroker broker, String topic) {
        Calls.nonBlocking(broker.subscribe(
                        SubscribeRequest.of(topic), message -> Mono.fromRunnable(() -> received.add(message))))
                .subscribe();
    }

    private List<String> texts() {
        return received.stream().map(KafkaRecordTests::text).toList();
    }

    private static String text(BrokerMessage message) {
        return new String(message.data(), UTF_8);
    }

    private static List<String> peek(MessageBroker broker, String topic, int limit) {
        return result(broker.peek(topic, "", limit).map(KafkaRecordTests::text).collectList());
    }

    private static void awaitNoLag(MessageBroker broker, String topic) {
        eventually(() -> assertThat(await(broker.countWaiting(topic, ""))).isZero());
    }

    private static Producer<byte[], byte[]> producer(Map<String, Object> properties) {
        return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static ProducerRecord<byte[], byte[]> record(String topic, String key, @Nullable String value) {
        return new ProducerRecord<>(topic, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    private static ConsumerRecord<byte[], byte[]> firstRecord(String topic) {
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", server.address(), "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return consumer.poll(Calls.TIMEOUT).iterator().next();
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
