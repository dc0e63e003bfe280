package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The metadata of a committed offset says when its group began, and how many partitions the topic had then. */
@ExtendWith(SharedKafka.class)
class StoredKafkaOffsetsTests {

    private static final String TOPIC = "stored-offsets";
    private static final String GROUP = "stored-offsets-shop";
    private static final Instant BEGAN = Instant.parse("2026-11-02T08:00:00Z");

    @Test
    void partitions_without_an_offset_start_when_the_group_began_unless_they_were_added_later(KafkaServer server)
            throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", server.address());
        try (Admin admin = Admin.create(settings);
                Producer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            // The server's clock cannot be set, so it must accept and keep records of any time.
            NewTopic topic = new NewTopic(TOPIC, 3, (short) 1)
                    .configs(Map.of(
                            "retention.ms", "-1", "message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE)));
            admin.createTopics(List.of(topic)).all().get();
            // Much later: a group whose offsets say nothing begins at the time of this one.
            producer.send(record(0, BEGAN.plusSeconds(1800), "handled")).get();
            producer.send(record(1, BEGAN.minusMillis(1), "before the group")).get();
            producer.send(record(1, BEGAN, "owed")).get();
            producer.send(record(2, BEGAN.minusSeconds(3600), "in an added partition"))
                    .get();
            // Only that of the first partition, as if Kafka had deleted the other.
            String[] stored = new Fixture("cedbf669/offsets-kafka.txt")
                    .text()
                    .lines()
                    .filter(line -> line.startsWith("0 "))
                    .findFirst()
                    .orElseThrow()
                    .split(" ", 3);
            admin.alterConsumerGroupOffsets(
                            GROUP,
                            Map.of(
                                    new TopicPartition(TOPIC, 0),
                                    new OffsetAndMetadata(Long.parseLong(stored[1]), stored[2])))
                    .all()
                    .get();
        }
        MessageBroker broker = TestManifest.of("pubsub.kafka")
                .with("brokers", server.address())
                .with("authType", "none")
                .at(StoppedClock.at("2026-11-02T09:00:00Z"))
                .create(MessageBroker.class);
        try {
            assertThat(Calls.await(broker.init().then(broker.countWaiting(TOPIC, GROUP))))
                    .as("owed, and in an added partition")
                    .isEqualTo(2);
        } finally {
            Calls.await(broker.close());
        }
    }

    private static ProducerRecord<String, String> record(int partition, Instant time, String text) {
        return new ProducerRecord<>(TOPIC, partition, time.toEpochMilli(), "key", text);
    }
}
