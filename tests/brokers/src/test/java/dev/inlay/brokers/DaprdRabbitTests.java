package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/** A daprd and the RabbitMQ component share a queue. Needs the environment variable DAPR_BIN. */
@ExtendWith(SharedRabbit.class)
class DaprdRabbitTests {

    private static final int MESSAGES = 200;

    private static RabbitServer server;

    private final List<String> ours = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void useServer(RabbitServer shared) {
        server = shared;
    }

    static Stream<Arguments> settings() {
        Map<String, String> kept = Map.of("deletedWhenUnused", "false");
        return Stream.of(
                Arguments.of("defaults", Map.of("deletedWhenUnused", "true"), Map.of()),
                Arguments.of(
                        "limits",
                        Map.of(
                                "deletedWhenUnused",
                                "true",
                                "enableDeadLetter",
                                "true",
                                "maxLen",
                                "1000",
                                "maxLenBytes",
                                "1000000"),
                        Map.of("maxPriority", "5")),
                Arguments.of("quorum", kept, Map.of("queueType", "quorum")));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void each_message_of_both_publishers_goes_to_one_of_both_subscribers(
            String topic, Map<String, String> component, Map<String, String> subscription, @TempDir Path folder)
            throws IOException {
        MessageBroker broker = TestManifest.of("pubsub.rabbitmq")
                .with("connectionString", server.uri())
                .with("consumerID", "shop")
                .with(component)
                .create(MessageBroker.class);
        await(broker.init());
        // First, because daprd does not accept a queue with other arguments than its own.
        Calls.nonBlocking(broker.subscribe(
                        new SubscribeRequest(topic, "", subscription, 1, Mono.never()),
                        message -> Mono.fromRunnable(() -> ours.add(SubscribingApplication.data(message.data())))))
                .subscribe(done -> {}, error -> {});
        try (SubscribingApplication application = new SubscribingApplication("other");
                Daprd daprd = Daprd.withAppId("shop")
                        .resource(component(component))
                        .resource(subscription(topic, subscription))
                        .appPort(application.port())
                        .start(Files.createDirectory(folder.resolve("daprd")))) {
            Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(() -> {
                publish(broker, topic, "probe");
                assertThat(application.received()).contains("probe");
                assertThat(ours).contains("probe");
            });

            // In pairs, because the server gives each second message to the same subscriber.
            for (int i = 0; i < MESSAGES; i++) {
                if (isOurs(i)) {
                    publish(broker, topic, Integer.toString(i));
                } else {
                    publish(daprd, topic, Integer.toString(i));
                }
            }

            List<String> theirs = application.received();
            Awaitility.await()
                    .atMost(Calls.TIMEOUT)
                    .untilAsserted(() -> assertThat(Stream.of(ours, theirs)
                                    .flatMap(List::stream)
                                    .filter(data -> !data.equals("probe")))
                            .containsExactlyInAnyOrderElementsOf(IntStream.range(0, MESSAGES)
                                    .mapToObj(Integer::toString)
                                    .toList()));
            assertThat(publishers(ours)).containsExactlyInAnyOrder(true, false);
            assertThat(publishers(theirs)).containsExactlyInAnyOrder(true, false);
        } finally {
            await(broker.close());
        }
    }

    private static boolean isOurs(int number) {
        return number / 2 % 2 == 0;
    }

    /** Whose messages have been received. */
    private static Set<Boolean> publishers(List<String> received) {
        return received.stream()
                .filter(data -> !data.equals("probe"))
                .map(data -> isOurs(Integer.parseInt(data)))
                .collect(Collectors.toSet());
    }

    private static String component(Map<String, String> metadata) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: pubsub
                spec:
                  type: pubsub.rabbitmq
                  version: v1
                  metadata:
                  - name: connectionString
                    value: "%s"
                  - name: consumerID
                    value: shop
                """.formatted(server.uri())
                + metadata.entrySet().stream()
                        .map(field -> "  - name: %s\n    value: \"%s\"\n".formatted(field.getKey(), field.getValue()))
                        .collect(Collectors.joining());
    }

    private static String subscription(String topic, Map<String, String> metadata) {
        return """
                apiVersion: dapr.io/v2alpha1
                kind: Subscription
                metadata:
                  name: %1$s
                spec:
                  pubsubname: pubsub
                  topic: %1$s
                  routes:
                    default: /events
                  metadata:
                    application: test
                """.formatted(topic)
                + metadata.entrySet().stream()
                        .map(field -> "    %s: \"%s\"\n".formatted(field.getKey(), field.getValue()))
                        .collect(Collectors.joining());
    }

    private static void publish(MessageBroker broker, String topic, String data) {
        String event = """
                {"specversion": "1.0", "id": "%1$s", "source": "test", "type": "test", "datacontenttype": "text/plain",
                 "topic": "%2$s", "pubsubname": "pubsub", "data": "%1$s"}""".formatted(data, topic);
        await(broker.publish(new BrokerMessage(topic, event.getBytes(StandardCharsets.UTF_8), Map.of())));
    }

    private static void publish(Daprd daprd, String topic, String data) {
        assertThat(daprd.send("POST", "/v1.0/publish/pubsub/" + topic, data, "content-type", "text/plain")
                        .statusCode())
                .isEqualTo(204);
    }
}
