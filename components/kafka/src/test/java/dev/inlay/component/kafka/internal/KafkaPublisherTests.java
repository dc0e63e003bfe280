package dev.inlay.component.kafka.internal;

import static dev.inlay.testkit.internal.component.Calls.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class KafkaPublisherTests {

    private final CountDownLatch searching = new CountDownLatch(1);
    private final CompletableFuture<List<PartitionInfo>> search = new CompletableFuture<>();

    private final KafkaPublisher publisher = new KafkaPublisher(
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public List<PartitionInfo> partitionsFor(String topic) {
                    searching.countDown();
                    return search.join();
                }
            },
            new RecordFormat(false, null));

    /** As when the address of the brokers was wrong, and is corrected. */
    @Test
    void a_message_that_waits_for_its_topic_fails_when_the_component_is_closed() throws Exception {
        CompletableFuture<Void> published = publisher
                .publish(new BrokerMessage("orders", new byte[0], Map.of()))
                .toFuture();
        searching.await();

        publisher.close(Duration.ZERO);

        assertThat(published).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(KafkaException.class);
        search.complete(List.of());
    }

    @Test
    void messages_are_refused_before_those_that_wait_exhaust_the_heap() {
        BrokerMessage message = new BrokerMessage("orders", new byte[1 << 20], Map.of());
        for (long bytes = 0; bytes < Runtime.getRuntime().maxMemory() / 2; bytes += message.data().length) {
            publisher.publish(message).onErrorComplete().subscribe().dispose();
        }

        assertThat(publisher.publish(message).toFuture())
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("the Kafka producer is overloaded");
        publisher.close(Duration.ZERO);
        search.complete(List.of());
    }
}
