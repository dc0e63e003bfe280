package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.inlay.InlayRuntime;
import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.formats.StoppedClock;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.pubsub.TopicRegistry;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

/**
 * Dead letters with their routing keys and subscriptions. {@code requeued} of the topic {@code sales} and {@code refund} of {@code refunds}
 * wait in the dead letter topic {@code refused}; a discard has put the first one back.
 */
@ExtendWith(SharedRabbit.class)
class StoredRabbitDeadLettersTests extends RabbitFixture {

    private static final String QUEUE = "inlay-dead-letters-refused";
    private static final Map<String, String> ROUTED = Map.of("routingKey", "order.*");
    private static final SubscribeRequest DEAD_LETTERS =
            new SubscribeRequest("refused", Subscription.DEAD_LETTER_GROUP, Map.of(), 1, Mono.never());
    private static final Map<String, String> TOPIC_EXCHANGE =
            Map.of("exchangeKind", "topic", "deletedWhenUnused", "false", "consumerID", "shop");

    record Order(String id, String product) {}

    StoredRabbitDeadLettersTests(RabbitServer server) {
        super(server);
    }

    @BeforeEach
    void load() throws Exception {
        try (Connection connection = server.connect()) {
            Channel channel = connection.createChannel();
            for (String queue : List.of(QUEUE, "shop-sales", "shop-refunds")) {
                channel.queueDelete(queue);
            }
        }
        RabbitDump.load("cedbf669/dead-letters-rabbitmq.json", server);
    }

    @Test
    void dead_letters_open_with_their_events_and_origins() {
        List<BrokerMessage> letters = receive(DEAD_LETTERS, 2);

        assertEvent(letters.get(0), "requeued");
        assertEvent(letters.get(1), "refund");
        assertThat(letters)
                .extracting(BrokerMessage::metadata)
                .extracting(
                        metadata -> metadata.get(DeadLetterMetadata.REASON),
                        metadata -> metadata.get(DeadLetterMetadata.APP_ID),
                        metadata -> metadata.get(DeadLetterMetadata.SOURCE_TOPIC),
                        DeadLetterMetadata::isRequeued)
                .containsExactly(tuple("sold out", "shop", "sales", true), tuple("sold out", "shop", "refunds", false));
    }

    @Test
    void a_replay_takes_the_dead_letters_of_its_subscription_and_has_their_routing_key() {
        InlayRuntime runtime = InlayRuntimes.builder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                .time(StoppedClock.at("2026-11-02T09:00:00Z"))
                .component(ComponentManifest.of(
                        "pubsub",
                        "pubsub.rabbitmq",
                        "v1",
                        Map.of("connectionString", server.uri(), "exchangeKind", "topic", "deletedWhenUnused", "false"),
                        ResourceSource.of("the test")))
                .build();
        // The runtime does not start to deliver, so the replayed event stays in its queue.
        runtime.client(TopicRegistry.class)
                .register(
                        new Subscription(
                                "pubsub",
                                "sales",
                                List.of(new Subscription.Route("", "here")),
                                "refused",
                                ROUTED,
                                Subscription.Type.PROGRAMMATIC),
                        Map.of());
        try {
            Calls.await(runtime.start());

            assertThat(Calls.await(runtime.client(RawTopicClient.class).replay("pubsub", "sales")))
                    .isEqualTo(new RawTopicClient.Progress(1, true));
        } finally {
            Calls.await(runtime.stop());
        }

        assertEvent(receive(request("sales", ROUTED), 1).get(0), "requeued");
        assertEvent(receive(DEAD_LETTERS, 1).get(0), "refund");
    }

    private List<BrokerMessage> receive(SubscribeRequest request, int count) {
        List<BrokerMessage> received = new CopyOnWriteArrayList<>();
        subscribe(open(TOPIC_EXCHANGE), request, message -> Mono.fromRunnable(() -> received.add(message)));
        eventually(() -> assertThat(received).hasSize(count));
        return received;
    }

    private static void assertEvent(BrokerMessage message, String id) {
        CloudEvent<Order> event = CloudEvent.read(message, "pubsub", Order.class, JsonCodec.standard());
        assertThat(event.id()).isEqualTo(id);
        assertThat(event.source()).isEqualTo("shop");
        assertThat(event.type()).isEqualTo("placed");
        assertThat(event.time()).isEqualTo("2026-11-02T08:00:00Z");
        assertThat(event.data()).isEqualTo(new Order(id, "Grüntee"));
        assertThat(text(message))
                .contains("\"traceparent\":\"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\"");
        assertThat(message.key()).isEqualTo("ann");
        assertThat(message.metadata()).containsEntry("routingKey", "order.placed");
    }
}
