package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** A daprd and the Kafka component are members of one consumer group. Needs the environment variable DAPR_BIN. */
class DaprdKafkaTests {

    private static final String TOPIC = "orders";
    private static final int KEYS = 20;
    private static final int MESSAGES = 400;

    private final List<String> ours = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"range", "roundrobin", "sticky"})
    void each_message_of_both_publishers_goes_to_one_of_both_subscribers_in_the_order_of_its_key(
            String strategy, @TempDir Path folder) throws IOException {
        try (KafkaServer server =
                        KafkaServer.start(Files.createDirectory(folder.resolve("kafka")), "num.partitions=4");
                SubscribingApplication application = new SubscribingApplication(TOPIC)) {
            MessageBroker broker = TestManifest.of("pubsub.kafka")
                    .with("brokers", server.address())
                    .with("authType", "none")
                    .with("consumerGroup", "shop")
                    .create(MessageBroker.class);
            await(broker.init());
            await(broker.createGroup(TOPIC, "shop"));
            Calls.nonBlocking(broker.subscribe(
                            SubscribeRequest.of(TOPIC),
                            message -> Mono.fromRunnable(() -> ours.add(SubscribingApplication.data(message.data())))))
                    .subscribe();
            try (Daprd daprd = Daprd.withAppId("shop")
                    .resource(manifest(server, strategy))
                    .appPort(application.port())
                    .start(folder)) {
                Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(() -> {
                    IntStream.range(0, KEYS).forEach(key -> publish(broker, "probe", key));
                    assertThat(application.received()).contains("probe");
                });
                ours.clear();

                for (int i = 0; i < MESSAGES; i++) {
                    // Both publish messages of each key.
                    if (i / KEYS % 2 == 0) {
                        publish(broker, Integer.toString(i), i % KEYS);
                    } else {
                        publish(daprd, Integer.toString(i), i % KEYS);
                    }
                }

                List<String> theirs = application.received();
                Awaitility.await()
                        .atMost(Calls.TIMEOUT)
                        .untilAsserted(() -> assertThat(Stream.of(ours, theirs).flatMap(List::stream))
                                .containsAll(IntStream.range(0, MESSAGES)
                                        .mapToObj(Integer::toString)
                                        .toList()));
                assertThat(numbers(ours)).isNotEmpty().doesNotContainAnyElementsOf(numbers(theirs));
                assertOrderByKey(ours);
                assertOrderByKey(theirs);
            } finally {
                await(broker.close());
            }
        }
    }

    private static String manifest(KafkaServer server, String strategy) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: pubsub
                spec:
                  type: pubsub.kafka
                  version: v1
                  metadata:
                  - name: brokers
                    value: "%s"
                  - name: authType
                    value: none
                  - name: consumerGroup
                    value: shop
                  - name: consumerGroupRebalanceStrategy
                    value: %s
                """.formatted(server.address(), strategy);
    }

    private static void publish(MessageBroker broker, String data, int key) {
        String event = """
                {"specversion": "1.0", "id": "%1$s", "source": "test", "type": "test", "datacontenttype": "text/plain",
                 "topic": "orders", "pubsubname": "pubsub", "data": "%1$s"}""".formatted(data);
        await(broker.publish(new BrokerMessage(
                TOPIC, event.getBytes(StandardCharsets.UTF_8), Map.of(BrokerMessage.KEY, "key-" + key))));
    }

    private static void publish(Daprd daprd, String data, int key) {
        String path = "/v1.0/publish/pubsub/" + TOPIC + "?metadata.partitionKey=key-" + key;
        assertThat(daprd.send("POST", path, data, "content-type", "text/plain").statusCode())
                .isEqualTo(204);
    }

    private static List<Integer> numbers(List<String> received) {
        return received.stream()
                .filter(data -> !data.equals("probe"))
                .map(Integer::valueOf)
                .toList();
    }

    private static void assertOrderByKey(List<String> received) {
        assertThat(numbers(received)).doesNotHaveDuplicates();
        IntStream.range(0, KEYS)
                .forEach(key -> assertThat(numbers(received).stream().filter(number -> number % KEYS == key))
                        .as("messages with key %d", key)
                        .isSorted());
    }
}
