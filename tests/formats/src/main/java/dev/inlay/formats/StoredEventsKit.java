package dev.inlay.formats;

import static dev.inlay.testkit.internal.pubsub.RejectingApplication.PUBSUB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.pubsub.RejectingApplication;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * What each broker's fixture has. The application {@code shop} has handled the event {@code done} of the topic {@code orders},
 * dropped {@code dead} to the dead letter topic {@code rejected}, and crashed while it had {@code taken}. Then {@code waiting} was
 * published with a time to live, and five bytes without a CloudEvent.
 */
public abstract class StoredEventsKit {

    protected static final Duration LIMIT = Duration.ofSeconds(60);

    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String RAW = "\0\377tea";

    record Order(String id, String product) {}

    /** Loads the fixture into its server, and returns the manifest for it. */
    protected abstract TestManifest load() throws Exception;

    /** Whether the broker stores all metadata, and not only the key. */
    protected boolean keepsMetadata() {
        return true;
    }

    /** A broker that is initialized, at a time after the crashed owner's lease and before the expiry. */
    protected static MessageBroker open(TestManifest manifest) {
        return open(manifest, "2026-11-02T09:00:00Z");
    }

    protected static MessageBroker open(TestManifest manifest, String now) {
        MessageBroker broker =
                manifest.with("consumerID", "shop").at(StoppedClock.at(now)).create(MessageBroker.class);
        broker.init().block(LIMIT);
        return broker;
    }

    @Test
    final void groupsContinueWhereTheReleaseStoppedAndGetWholeEvents() throws Exception {
        MessageBroker broker = open(load());
        try {
            broker.publish(new BrokerMessage(
                            "orders", "new".getBytes(StandardCharsets.UTF_8), Map.of(BrokerMessage.KEY, "ann")))
                    .block(LIMIT);

            Map<String, BrokerMessage> orders = receive(broker, "orders", "", 4);
            Map<String, BrokerMessage> dead = receive(broker, "rejected", Subscription.DEAD_LETTER_GROUP, 1);

            assertThat(orders).containsOnlyKeys("taken", "waiting", RAW, "new");
            assertThat(dead).containsOnlyKeys("dead");
            assertThat(orders.values()).extracting(BrokerMessage::key).containsOnly("ann");
            assertEvent(orders, "taken", Map.of());
            assertEvent(orders, "waiting", Map.of("ttlInSeconds", "172800"));
            assertEvent(dead, "dead", Map.of(Subscription.DEAD_LETTER_REASON, "the application responded with DROP"));
        } finally {
            broker.close().block(LIMIT);
        }
    }

    @Test
    final void aDeadLetterOfTheReleaseBelongsToTheSubscriptionOfItsTopic() throws Exception {
        TestManifest manifest = load().with("consumerID", "shop").at(StoppedClock.at("2026-11-02T09:00:00Z"));
        MessageBroker broker = open(manifest);
        try {
            boolean canPeek = broker.peek("orders", "", 1).blockFirst(LIMIT) != null;
            try (RejectingApplication application = new RejectingApplication(
                    manifest.create(MessageBroker.class), "rejected", List.of("orders", "payments"))) {
                RawTopicClient letters = application.deadLetters();
                assertThat(letters.deadLetters(PUBSUB, "orders", 10).block(LIMIT))
                        .hasSize(canPeek ? 1 : 0);

                letters.discard(PUBSUB, "payments").block(LIMIT);
                letters.replay(PUBSUB, "orders").block(LIMIT);

                assertEvent(receive(broker, "orders", "", 4), "dead", Map.of());
                Awaitility.await()
                        .atMost(LIMIT)
                        .until(() -> Long.valueOf(0)
                                .equals(broker.countWaiting("rejected", Subscription.DEAD_LETTER_GROUP)
                                        .block(LIMIT)));
            }
        } finally {
            broker.close().block(LIMIT);
        }
    }

    private void assertEvent(Map<String, BrokerMessage> received, String id, Map<String, String> ownMetadata) {
        BrokerMessage message = Objects.requireNonNull(received.get(id));
        CloudEvent<Order> event = read(message);
        assertThat(event.source()).isEqualTo("shop");
        assertThat(event.type()).isEqualTo("placed");
        assertThat(event.time()).isEqualTo(Instant.parse("2026-11-02T08:00:00Z"));
        assertThat(event.data()).isEqualTo(new Order(id, "tea"));
        assertThat(new String(message.data(), StandardCharsets.UTF_8)).contains("\"traceparent\":\"" + TRACE);
        assertThat(message.key()).isEqualTo("ann");
        if (keepsMetadata()) {
            Map<String, String> metadata = new HashMap<>(ownMetadata);
            metadata.putAll(Map.of("cloudevent.id", id, "cloudevent.traceparent", TRACE, "region", "Zürich"));
            assertThat(message.metadata()).containsAllEntriesOf(metadata);
        }
    }

    private static CloudEvent<Order> read(BrokerMessage message) {
        return CloudEvent.read(message, "pubsub", Order.class, JsonCodec.standard());
    }

    /** By the ids of events, and by the bytes of other messages. */
    private static Map<String, BrokerMessage> receive(MessageBroker broker, String topic, String group, int count) {
        Map<String, BrokerMessage> received = new ConcurrentHashMap<>();
        Disposable subscription = broker.subscribe(
                        new SubscribeRequest(topic, group, Map.of(), 1, Mono.never()),
                        message -> Mono.fromRunnable(() -> {
                            String bytes = new String(message.data(), StandardCharsets.ISO_8859_1);
                            received.put(bytes.startsWith("{") ? read(message).id() : bytes, message);
                        }))
                .subscribe();
        try {
            await().atMost(LIMIT).untilAsserted(() -> assertThat(received).hasSizeGreaterThanOrEqualTo(count));
            return received;
        } finally {
            subscription.dispose();
        }
    }
}
