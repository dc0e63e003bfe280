package dev.inlay.brokers;

import static dev.inlay.internal.pubsub.Subscription.DEAD_LETTER_GROUP;
import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Where consumer groups begin, and how long Kafka knows it. */
class KafkaGroupTests {

    private static final int PARTITIONS = 4;
    private static final Duration POLL = Duration.ofMillis(100);

    private static KafkaServer server;

    private final List<MessageBroker> brokers = new ArrayList<>();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = KafkaServer.start(folder, "num.partitions=" + PARTITIONS, "auto.create.topics.enable=true");
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @AfterEach
    void closeBrokers() {
        brokers.forEach(broker -> await(broker.close()));
    }

    @Test
    void a_new_group_gets_no_old_messages_of_partitions_whose_first_member_has_committed_nothing() {
        MessageBroker broker = open(TimeSource.system(), Map.of("initialOffset", "newest"));
        publishToAllPartitions(broker, "old");
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                server.address(),
                ConsumerConfig.GROUP_ID_CONFIG,
                "app",
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false);
        List<String> received = new CopyOnWriteArrayList<>();
        try (Consumer<byte[], byte[]> other =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            other.subscribe(List.of("history"));
            eventually(() -> {
                other.poll(POLL);
                assertThat(other.assignment()).hasSize(PARTITIONS);
            });
            subscribe(broker, "history", "", received);
            eventually(() -> {
                publishToAllPartitions(broker, "new");
                other.poll(POLL);
                assertThat(received).isNotEmpty();
            });
        }

        eventually(() -> {
            publishToAllPartitions(broker, "last");
            assertThat(received).contains("last 0", "last 1", "last 2", "last 3");
        });
        assertThat(received).noneMatch(text -> text.startsWith("old"));
    }

    /** Dapr commits only in the partitions where it has handled a message. */
    @Test
    void a_group_that_is_taken_over_gets_what_it_is_owed_and_nothing_from_before_it_began() throws Exception {
        MessageBroker broker = open(TimeSource.system());
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic("taken", PARTITIONS, (short) 1)))
                    .all()
                    .get();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                produce("taken", "old", partition, Duration.ofHours(3));
            }
            produce("taken", "handled", 0, Duration.ofHours(2));
            admin.alterConsumerGroupOffsets("dapr", Map.of(new TopicPartition("taken", 0), new OffsetAndMetadata(2)))
                    .all()
                    .get();
        }
        produce("taken", "owed", 0, Duration.ofHours(1));
        produce("taken", "owed", 1, Duration.ofHours(1));
        assertThat(await(broker.countWaiting("taken", "dapr"))).isEqualTo(2);

        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(broker, "taken", "dapr", received);
        await(broker.publish(message("taken", "new", 1)));
        await(broker.publish(message("taken", "new", 2)));
        await(broker.publish(message("taken", "new", 3)));

        eventually(() -> assertThat(received).containsExactlyInAnyOrder("owed 0", "owed 1", "new 1", "new 2", "new 3"));
    }

    @Test
    void a_group_gets_all_messages_of_a_partition_that_was_added_whatever_their_timestamps() throws Exception {
        MessageBroker broker = open(TimeSource.system());
        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(broker, "grown", "growing", received);
        eventually(() -> {
            await(broker.publish(message("grown", "first", 0)));
            assertThat(received).isNotEmpty();
        });
        await(broker.close());
        try (Admin admin = admin()) {
            admin.createPartitions(Map.of("grown", NewPartitions.increaseTo(PARTITIONS + 1)))
                    .all()
                    .get();
        }
        produce("grown", "added", PARTITIONS, Duration.ofHours(1));

        subscribe(open(TimeSource.system()), "grown", "growing", received);

        eventually(() -> assertThat(received).contains("added 4"));
    }

    /** The members of 9b05492e notice an added partition after up to five minutes, and go on in the others meanwhile. */
    @Test
    void an_upgraded_group_gets_all_messages_of_a_partition_that_its_members_had_not_noticed() throws Exception {
        MessageBroker broker = open(TimeSource.system());
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic("unnoticed", 2, (short) 1)))
                    .all()
                    .get();
            produce("unnoticed", "handled", 0, Duration.ofHours(1));
            produce("unnoticed", "added", 1, Duration.ofMinutes(5));
            produce("unnoticed", "handled", 0, Duration.ofMinutes(1));
            admin.alterConsumerGroupOffsets(
                            "upgraded", Map.of(new TopicPartition("unnoticed", 0), new OffsetAndMetadata(2)))
                    .all()
                    .get();
        }
        assertThat(await(broker.countWaiting("unnoticed", "upgraded"))).isEqualTo(1);

        List<String> received = new CopyOnWriteArrayList<>();
        subscribe(broker, "unnoticed", "upgraded", received);

        eventually(() -> assertThat(received).containsExactly("added 1"));
    }

    @Test
    void a_group_that_is_taken_over_gets_no_old_messages_of_a_topic_whose_partitions_are_all_new() throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic("young", 2, (short) 1)))
                    .all()
                    .get();
            produce("young", "old", 0, Duration.ofMinutes(3));
            produce("young", "old", 1, Duration.ofMinutes(3));
            produce("young", "handled", 0, Duration.ofMinutes(1));
            admin.alterConsumerGroupOffsets("early", Map.of(new TopicPartition("young", 0), new OffsetAndMetadata(2)))
                    .all()
                    .get();
        }

        assertThat(await(open(TimeSource.system()).countWaiting("young", "early")))
                .isZero();
    }

    @Test
    void no_message_waits_in_a_topic_that_does_not_exist() {
        MessageBroker broker = open(TimeSource.system());

        assertThat(await(broker.countWaiting("absent", "shop"))).isZero();
        assertThat(await(broker.peek("absent", "shop", 10).collectList())).isEmpty();
    }

    @Test
    void dead_letters_are_kept_while_those_of_another_topic_are_taken() {
        MessageBroker broker = open(TimeSource.system());
        await(broker.createGroup("unpaid", DEAD_LETTER_GROUP));
        await(broker.publish(message("unpaid", "1", 0)));
        List<String> taken = new CopyOnWriteArrayList<>();
        subscribe(broker, "unpaid", DEAD_LETTER_GROUP, taken);
        eventually(() -> assertThat(taken).hasSize(1));

        await(broker.createGroup("unsent", DEAD_LETTER_GROUP));
        await(broker.publish(message("unsent", "1", 0)));

        assertThat(await(broker.countWaiting("unsent", DEAD_LETTER_GROUP))).isEqualTo(1);
    }

    /** Kafka deletes the offsets of a group without members seven days after they were committed. */
    @Test
    void the_place_in_a_dead_letter_topic_is_committed_again_and_again() throws Exception {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        MessageBroker broker = open(TimeSource.of(clock));
        await(broker.createGroup("unread", DEAD_LETTER_GROUP));
        await(broker.publish(message("unread", "1", 0)));
        try (Admin admin = admin()) {
            String group = admin.listConsumerGroups().all().get().stream()
                    .map(ConsumerGroupListing::groupId)
                    .filter(id -> id.endsWith("unread"))
                    .findFirst()
                    .orElseThrow();
            TopicPartition partition = new TopicPartition("unread", 0);
            admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(0, "days ago")))
                    .all()
                    .get();

            clock.advanceTimeBy(Duration.ofHours(1));

            eventually(() -> assertThat(admin.listConsumerGroupOffsets(group)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(partition))
                    .matches(offset -> offset.offset() == 0 && offset.metadata().startsWith("inlay ")));
        }
        assertThat(await(broker.countWaiting("unread", DEAD_LETTER_GROUP))).isEqualTo(1);
    }

    private static Admin admin() {
        return Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, server.address()));
    }

    private static void produce(String topic, String text, int partition, Duration age) throws Exception {
        long timestamp = TimeSource.system().now().minus(age).toEpochMilli();
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.address()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, partition, timestamp, "key", text))
                    .get();
        }
    }

    private MessageBroker open(TimeSource time) {
        return open(time, Map.of());
    }

    private MessageBroker open(TimeSource time, Map<String, String> metadata) {
        MessageBroker broker = TestManifest.of("pubsub.kafka")
                .with(metadata)
                .with("brokers", server.address())
                .with("authType", "none")
                .at(time)
                .create(MessageBroker.class);
        brokers.add(broker);
        await(broker.init());
        return broker;
    }

    /** Adds the text and the partition of each message to a list. */
    private static void subscribe(MessageBroker broker, String topic, String group, List<String> received) {
        Calls.nonBlocking(broker.subscribe(
                        new SubscribeRequest(topic, group, Map.of(), 1, Mono.never()),
                        message -> Mono.fromRunnable(() -> received.add(new String(message.data(), UTF_8) + " "
                                + message.metadata().get("__partition")))))
                .subscribe();
    }

    private static void publishToAllPartitions(MessageBroker broker, String text) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            await(broker.publish(message("history", text, partition)));
        }
    }

    private static BrokerMessage message(String topic, String text, int partition) {
        return new BrokerMessage(topic, text.getBytes(UTF_8), Map.of("partitionNumber", Integer.toString(partition)));
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
