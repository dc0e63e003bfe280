package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** A daprd and the Redis component share topics and a consumer group. Needs the environment variable DAPR_BIN. */
class DaprdRedisTests {

    private static final String TOPIC = "orders";
    private static final int MESSAGES = 200;

    private final List<String> ours = new CopyOnWriteArrayList<>();
    private SubscribingApplication application;
    private EmbeddedRedis redis;
    private MessageBroker broker;
    private Daprd daprd;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        redis = EmbeddedRedis.start();
        broker = TestManifest.of("pubsub.redis")
                .with("redisHost", redis.address())
                .with(Map.of("consumerID", "shop", "processingTimeout", "1s", "redeliverInterval", "200ms"))
                .create(MessageBroker.class);
        await(broker.init());
        application = new SubscribingApplication(TOPIC);
        daprd = Daprd.withAppId("shop")
                .resource("""
                        apiVersion: dapr.io/v1alpha1
                        kind: Component
                        metadata:
                          name: pubsub
                        spec:
                          type: pubsub.redis
                          version: v1
                          metadata:
                          - name: redisHost
                            value: "%s"
                          - name: processingTimeout
                            value: 1s
                          - name: redeliverInterval
                            value: 200ms
                        """.formatted(redis.address()))
                .appPort(application.port())
                .start(folder);
    }

    @AfterEach
    void stop() throws IOException {
        if (daprd != null) {
            daprd.close();
        }
        application.close();
        await(broker.close());
        redis.close();
    }

    @Test
    void each_message_of_both_publishers_goes_to_one_of_both_subscribers() {
        subscribe(message -> Mono.fromRunnable(() -> ours.add(SubscribingApplication.data(message.data()))));
        List<String> theirs = application.received();
        eventually(() -> {
            publish("probe");
            assertThat(theirs).contains("probe");
            assertThat(ours).contains("probe");
        });

        for (int i = 0; i < MESSAGES; i += 2) {
            publish(Integer.toString(i));
            publishWithDaprd(Integer.toString(i + 1));
        }

        eventually(() -> assertThat(
                        Stream.of(ours, theirs).flatMap(List::stream).filter(data -> !data.equals("probe")))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, MESSAGES).mapToObj(Integer::toString).toList()));
        for (List<String> received : List.of(ours, theirs)) {
            assertThat(received)
                    .anyMatch(data -> data.matches("\\d*[02468]"))
                    .anyMatch(data -> data.matches("\\d*[13579]"));
        }
    }

    @Test
    void daprd_gets_what_a_subscriber_gives_back() {
        Disposable subscription = subscribe(message -> {
            ours.add(SubscribingApplication.data(message.data()));
            return Mono.never();
        });
        AtomicInteger published = new AtomicInteger();
        eventually(() -> {
            publish("unfinished " + published.incrementAndGet());
            assertThat(ours).isNotEmpty();
        });

        subscription.dispose();

        eventually(() -> assertThat(application.received()).containsAll(ours));
    }

    private Disposable subscribe(MessageBroker.MessageHandler handler) {
        return Calls.nonBlocking(broker.subscribe(SubscribeRequest.of(TOPIC), handler))
                .subscribe();
    }

    private void publish(String data) {
        String event = """
                {"specversion": "1.0", "id": "%1$s", "source": "test", "type": "test", "datacontenttype": "text/plain",
                 "topic": "%2$s", "pubsubname": "pubsub", "data": "%1$s"}""".formatted(data, TOPIC);
        await(broker.publish(new BrokerMessage(TOPIC, event.getBytes(StandardCharsets.UTF_8), Map.of())));
    }

    private void publishWithDaprd(String data) {
        assertThat(daprd.send("POST", "/v1.0/publish/pubsub/" + TOPIC, data, "content-type", "text/plain")
                        .statusCode())
                .isEqualTo(204);
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
