package dev.inlay.benchmarks.event;

import dev.inlay.benchmarks.load.Driver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import reactor.core.publisher.Mono;

/** The driver with the least that publishing and receiving on Kafka needs. The argument is the broker's address. */
final class KafkaEvents {

    private static final String NAME = "raw";

    private KafkaEvents() {}

    public static void main(String[] arguments) {
        PendingEvents events = new PendingEvents();
        new Thread(() -> consume(arguments[0], events), NAME).start();
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            Driver.serve(arguments, events.roundTrips(event -> publish(producer, event)));
        }
    }

    private static void consume(String address, PendingEvents events) {
        Map<String, Object> properties =
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, address, ConsumerConfig.GROUP_ID_CONFIG, NAME);
        try (KafkaConsumer<byte[], byte[]> client =
                new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            client.subscribe(List.of(NAME));
            while (true) {
                client.poll(Duration.ofSeconds(1)).forEach(message -> events.arrived(message.value()));
            }
        }
    }

    private static Mono<Void> publish(KafkaProducer<byte[], byte[]> producer, byte[] event) {
        return Mono.create(sink -> {
            var unused = producer.send(new ProducerRecord<>(NAME, event), (metadata, failure) -> {
                if (failure == null) {
                    sink.success();
                } else {
                    sink.error(failure);
                }
            });
        });
    }
}
