package dev.inlay.brokers;

import dev.inlay.codec.JsonCodec;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoredEventsKit;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class StoredKafkaEventsTests extends StoredEventsKit {

    @TempDir
    Path folder;

    @AutoClose
    private KafkaServer server;

    record Dump(List<Entry> records, List<Position> positions) {}

    record Entry(String topic, String key, Map<String, String> headers, String value) {}

    record Position(String group, String topic, long offset, String metadata) {}

    @Override
    protected TestManifest load() throws Exception {
        server = KafkaServer.start(folder);
        Dump dump = Objects.requireNonNull(JsonCodec.standard()
                .decode(new Fixture("9b05492e/events-kafka.json").text().getBytes(StandardCharsets.UTF_8), Dump.class));
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.address()), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (Entry entry : dump.records()) {
                ProducerRecord<byte[], byte[]> record =
                        new ProducerRecord<>(entry.topic(), bytes(entry.key()), bytes(entry.value()));
                entry.headers().forEach((name, value) -> record.headers().add(name, bytes(value)));
                producer.send(record).get();
            }
        }
        for (Position position : dump.positions()) {
            try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", server.address(), "group.id", position.group()),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer())) {
                consumer.commitSync(Map.of(
                        new TopicPartition(position.topic(), 0),
                        new OffsetAndMetadata(position.offset(), position.metadata())));
            }
        }
        return TestManifest.of("pubsub.kafka").with("brokers", server.address()).with("authType", "none");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
