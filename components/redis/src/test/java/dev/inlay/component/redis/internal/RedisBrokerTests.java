package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.lettuce.core.Consumer;
import io.lettuce.core.Limit;
import io.lettuce.core.Range;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.XAddArgs;
import io.lettuce.core.XClaimArgs;
import io.lettuce.core.XGroupCreateArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import io.lettuce.core.models.stream.PendingMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** What the Redis broker promises beyond the kit: Dapr's layout, and no loss when something breaks. */
@Tag("slow")
class RedisBrokerTests {

    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static final Consumer<String> CRASHED = Consumer.from(BrokerClient.GROUP, "crashed");

    private static @Nullable EmbeddedRedis redis;

    private final String topic = "topic-" + TOPICS.incrementAndGet();

    @BeforeAll
    static void startServer() throws IOException {
        redis = EmbeddedRedis.start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        redis().close();
    }

    @Test
    void messages_have_daprs_layout() {
        try (BrokerClient client = BrokerClient.open(redis().address())) {
            await(client.broker()
                    .publish(new BrokerMessage(topic, "hello".getBytes(StandardCharsets.UTF_8), Map.of("k", "v"))));

            List<StreamMessage<String, String>> stored = redis().commands().xread(StreamOffset.from(topic, "0"));
            assertThat(stored).hasSize(1);
            assertThat(stored.get(0).getBody()).isEqualTo(Map.of("data", "hello", "metadata", "{\"k\":\"v\"}"));
        }
    }

    @Test
    void metadata_arrive_with_the_message_and_other_text_there_does_no_harm() {
        try (BrokerClient client = BrokerClient.open(redis().address())) {
            List<Map<String, String>> metadata = new CopyOnWriteArrayList<>();
            client.subscribe(topic, message -> Mono.fromRunnable(() -> metadata.add(message.metadata())));
            redis().commands().xadd(topic, "data", "1", "metadata", "{\"a\":\"b\"}");
            redis().commands().xadd(topic, "data", "2", "metadata", "?");
            redis().commands().xadd(topic, "data", "3");

            eventually(() -> assertThat(metadata).containsExactly(Map.of("a", "b"), Map.of(), Map.of()));
        }
    }

    @Test
    void an_entry_without_data_keeps_its_fields() {
        try (BrokerClient client = BrokerClient.open(redis().address()).subscribe(topic)) {
            redis().commands().xadd(topic, "number", "7", "city", "Zürich", "metadata", "{}");
            String binary = "return redis.call('XADD', KEYS[1], '*', 'image', string.char(255))";
            redis().commands().eval(binary, ScriptOutputType.VALUE, topic);

            eventually(() -> assertThat(client.received)
                    .containsExactlyInAnyOrder(
                            "[\"number\",\"7\",\"city\",\"Zürich\"]", "[\"image\",{\"base64\":\"/w==\"}]"));
        }
    }

    @Test
    void a_topic_keeps_about_the_configured_number_of_messages() {
        try (BrokerClient client = BrokerClient.open(redis().address(), "maxLenApprox", "100")) {
            for (int i = 0; i < 1000; i++) {
                await(client.broker().publish(new BrokerMessage(topic, new byte[1], Map.of())));
            }
            assertThat(redis().commands().xlen(topic)).isBetween(100L, 300L);
        }
    }

    @Test
    void a_topic_keeps_messages_for_about_the_configured_time() {
        try (BrokerClient client = BrokerClient.open(redis().address(), "streamTTL", "1h")) {
            for (int i = 1; i <= 1000; i++) {
                redis().commands().xadd(topic, new XAddArgs().id(i + "-1"), "data", "old");
            }
            await(client.broker().publish(new BrokerMessage(topic, new byte[1], Map.of())));
            assertThat(redis().commands().xlen(topic)).isLessThan(200);
        }
    }

    @Test
    void a_message_that_is_handed_back_reaches_another_consumer_before_the_processing_timeout() {
        AtomicBoolean isHandedBack = new AtomicBoolean();
        try (BrokerClient old =
                        BrokerClient.open(redis().address(), "processingTimeout", "1h", "redeliverInterval", "1h");
                BrokerClient other = BrokerClient.open(redis().address(), "processingTimeout", "1h")) {
            old.subscribe(topic, message -> {
                isHandedBack.set(true);
                return Mono.error(new HandBackException());
            });
            publish("new");
            eventually(() -> assertThat(isHandedBack).isTrue());

            other.subscribe(topic);

            eventually(() -> assertThat(other.received).containsExactly("new"));
        }
    }

    @Test
    void a_message_that_takes_longer_than_the_processing_timeout_is_delivered_once() {
        Sinks.Empty<Void> finished = Sinks.empty();
        List<String> deliveries = new CopyOnWriteArrayList<>();
        try (BrokerClient one = BrokerClient.open(redis().address());
                BrokerClient other = BrokerClient.open(redis().address())) {
            for (BrokerClient client : List.of(one, other)) {
                client.subscribe(topic, message -> {
                    deliveries.add(BrokerClient.text(message));
                    return BrokerClient.text(message).equals("slow") ? finished.asMono() : Mono.empty();
                });
            }
            publish("slow");
            String id = publish("crashed");
            eventually(() -> assertThat(deliveries).contains("slow", "crashed"));
            eventually(() -> assertThat(pending()).isEqualTo(1));

            // Its second delivery shows that the processing timeout has passed, since it starts later than the slow
            // one's.
            redis().commands().xclaim(topic, CRASHED, new XClaimArgs().force(), id);
            eventually(() -> assertThat(deliveries).hasSizeGreaterThan(2));
            assertThat(deliveries).containsOnlyOnce("slow");

            finished.tryEmitEmpty();
            eventually(() -> assertThat(pending()).isZero());
        }
    }

    @Test
    void messages_of_a_crashed_consumer_are_taken_over() {
        leavePending("1", "2", "3");
        try (BrokerClient client = BrokerClient.open(redis().address()).subscribe(topic)) {
            eventually(() -> assertThat(client.received).containsExactly("1", "2", "3"));
            eventually(() -> assertThat(pending()).isZero());
        }
    }

    @Test
    void new_messages_do_not_overtake_those_that_were_left_pending() {
        leavePending("1", "2");
        age(Duration.ofHours(1));
        publish("3");
        try (BrokerClient client = BrokerClient.open(redis().address()).subscribe(topic)) {
            eventually(() -> assertThat(client.received).containsExactly("1", "2", "3"));
        }
    }

    @Test
    void messages_that_failed_are_delivered_to_the_next_subscriber_at_once() {
        String[] patient = {"processingTimeout", "1h"};
        try (BrokerClient first = BrokerClient.open(redis().address(), patient);
                BrokerClient second = BrokerClient.open(redis().address(), patient)) {
            AtomicInteger failures = new AtomicInteger();
            first.subscribe(
                    topic, message -> Mono.error(new IllegalStateException("not now " + failures.incrementAndGet())));
            publish("1");
            publish("2");
            eventually(() -> assertThat(failures).hasValue(2));
            first.stop();
            eventually(() -> assertThat(first.hasStopped()).isTrue());

            second.subscribe(topic);

            eventually(() -> assertThat(second.received).containsExactly("1", "2"));
        }
    }

    @Test
    void pending_messages_that_the_topic_does_not_keep_any_more_are_forgotten() {
        List<String> ids = leavePending("gone", "kept", "gone, too");
        redis().commands().xdel(topic, ids.get(0), ids.get(2));
        try (BrokerClient client = BrokerClient.open(redis().address()).subscribe(topic)) {
            eventually(() -> assertThat(pending()).isZero());
            assertThat(client.received).containsExactly("kept");
        }
    }

    @Test
    void a_group_that_was_deleted_is_created_again() {
        try (BrokerClient client = BrokerClient.open(redis().address()).subscribe(topic)) {
            publish("before");
            eventually(() -> assertThat(client.received).containsExactly("before"));
            redis().commands().del(topic);
            publish("after");
            eventually(() -> assertThat(client.received).containsExactly("before", "after"));
        }
    }

    @Test
    void cut_connections_neither_lose_nor_repeat_nor_reorder_messages() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(redis().port());
                BrokerClient client =
                        BrokerClient.open("127.0.0.1:" + proxy.port()).subscribe(topic)) {
            int total = 3000;
            for (int i = 0; i < total; i++) {
                publish(Integer.toString(i));
                if (i % 500 == 250) {
                    int published = i;
                    eventually(() -> assertThat(client.received).hasSizeGreaterThan(published / 2));
                    proxy.cut();
                }
            }
            eventually(() -> assertThat(client.received).hasSizeGreaterThanOrEqualTo(total));
            assertThat(client.received).containsExactlyElementsOf(numbers(total));
            eventually(() -> assertThat(pending()).isZero());
        }
    }

    @Test
    void a_subscription_goes_on_after_a_restart_of_redis(@TempDir Path folder) throws IOException {
        int port = FreePorts.find();
        String[] durable = {"appendonly yes", "appendfsync always", "dir " + folder};
        EmbeddedRedis first = EmbeddedRedis.start(port, durable);
        try (BrokerClient client = BrokerClient.open(first.address()).subscribe(topic)) {
            first.commands().xadd(topic, "data", "before");
            eventually(() -> assertThat(client.received).containsExactly("before"));
            first.close();
            try (EmbeddedRedis second = EmbeddedRedis.start(port, durable)) {
                second.commands().xadd(topic, "data", "after");
                eventually(() -> assertThat(client.received).containsExactly("before", "after"));
            }
        }
    }

    @Test
    void no_message_is_lost_or_repeated_when_subscribers_stop_one_after_the_other() {
        int total = 600;
        List<String> received = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            try (BrokerClient client = BrokerClient.open(redis().address()).subscribe(topic)) {
                for (int i = 0; i < total / 6; i++) {
                    publish(Integer.toString(round * total / 6 + i));
                }
                eventually(() -> assertThat(client.received).isNotEmpty());
                client.stop();
                eventually(() -> assertThat(client.hasStopped()).isTrue());
                received.addAll(client.received);
            }
        }
        try (BrokerClient last = BrokerClient.open(redis().address()).subscribe(topic)) {
            eventually(() -> assertThat(received.size() + last.received.size()).isGreaterThanOrEqualTo(total));
            received.addAll(last.received);
        }
        assertThat(received).containsExactlyElementsOf(numbers(total));
        assertThat(redis().commands().xinfoConsumers(topic, BrokerClient.GROUP)).isEmpty();
    }

    @Test
    void the_backlog_of_a_failing_key_waits_in_redis_and_the_next_active_instance_continues_it_in_order() {
        String[] single = {"singleActiveConsumer", "true", "queueDepth", "5", "processingTimeout", "1h"};
        try (BrokerClient first = BrokerClient.open(redis().address(), single);
                BrokerClient second = BrokerClient.open(redis().address(), single)) {
            first.subscribe(topic, RedisBrokerTests::failingWithKey);
            numbers(100).forEach(this::publishWithKey);
            publish("no key");
            eventually(() -> assertThat(first.received).containsExactly("no key"));
            assertThat(redis().commands()
                            .xpending(topic, BrokerClient.GROUP)
                            .getConsumerMessageCount()
                            .keySet())
                    .as("the shelf of the key")
                    .anyMatch(consumer -> consumer.contains("/"));

            first.stop();
            eventually(() -> assertThat(first.hasStopped()).isTrue());
            second.subscribe(topic);

            eventually(() -> assertThat(second.received).containsExactlyElementsOf(numbers(100)));
            eventually(() -> assertThat(pending()).isZero());
        }
    }

    @Test
    void the_backlog_of_an_instance_that_crashed_stays_in_order_however_long_the_next_one_needs() throws IOException {
        String[] single = {
            "singleActiveConsumer", "true", "queueDepth", "5", "processingTimeout", "1h", "redeliverInterval", "1ms"
        };
        Sinks.Empty<Void> resumed = Sinks.empty();
        AtomicBoolean hasBegun = new AtomicBoolean();
        try (TcpProxy proxy = TcpProxy.to(redis().port());
                BrokerClient first = BrokerClient.open("127.0.0.1:" + proxy.port(), single);
                BrokerClient second = BrokerClient.open(redis().address(), single)) {
            numbers(300).forEach(this::publishWithKey);
            publish("no key");
            first.subscribe(topic, RedisBrokerTests::failingWithKey);
            eventually(() -> assertThat(first.received).containsExactly("no key"));
            eventually(() -> assertThat(pending()).isEqualTo(300));

            // Redis hears no more of it, and its lease ends.
            proxy.close();
            redis().commands().del("inlay:active:" + BrokerClient.GROUP + ":" + topic);
            second.subscribe(topic, message -> {
                hasBegun.set(true);
                return resumed.asMono();
            });
            eventually(() -> assertThat(hasBegun).isTrue());
            age(Duration.ofHours(2));
            resumed.tryEmitEmpty();

            eventually(() -> assertThat(second.received).hasSize(300));
            assertThat(second.received).containsExactlyElementsOf(numbers(300));
        }
    }

    @Test
    void an_instance_that_stops_gives_back_a_backlog_of_many_pages() {
        try (BrokerClient client = BrokerClient.open(redis().address(), "processingTimeout", "1h")) {
            redis().commands()
                    .eval(
                            "for i = 1, 2500 do redis.call('XADD', KEYS[1], '*', 'data', i, 'metadata', ARGV[1]) end",
                            ScriptOutputType.VALUE,
                            new String[] {topic},
                            "{\"partitionKey\":\"ann\"}");
            publish("no key");
            client.subscribe(topic, RedisBrokerTests::failingWithKey);
            eventually(() -> assertThat(client.received).containsExactly("no key"));

            client.stop();

            eventually(() -> assertThat(client.hasStopped()).isTrue());
            assertThat(allPending())
                    .hasSize(2500)
                    .allMatch(message -> message.getSinceLastDelivery().toHours() >= 1);
        }
    }

    /** Makes it look as if nobody had worked on the pending messages for so long. */
    private void age(Duration idle) {
        for (PendingMessage message : allPending()) {
            redis().commands()
                    .xclaim(
                            topic,
                            Consumer.from(BrokerClient.GROUP, message.getConsumer()),
                            new XClaimArgs().idle(idle).justid(),
                            message.getId());
        }
    }

    private List<PendingMessage> allPending() {
        return redis().commands().xpending(topic, BrokerClient.GROUP, Range.create("-", "+"), Limit.from(10_000));
    }

    @Test
    void a_key_catches_up_in_order_although_connections_are_cut() throws IOException {
        AtomicBoolean isBroken = new AtomicBoolean(true);
        try (TcpProxy proxy = TcpProxy.to(redis().port());
                BrokerClient client =
                        BrokerClient.open("127.0.0.1:" + proxy.port(), "queueDepth", "5", "processingTimeout", "1h")) {
            client.subscribe(topic, message -> isBroken.get() ? failingWithKey(message) : Mono.empty());
            numbers(200).forEach(this::publishWithKey);
            publish("no key");
            eventually(() -> assertThat(client.received).containsExactly("no key"));
            client.received.clear();

            isBroken.set(false);
            eventually(() -> assertThat(client.received).isNotEmpty());
            proxy.cut();
            numbers(300).subList(200, 300).forEach(this::publishWithKey);

            eventually(() -> assertThat(client.received).containsExactlyElementsOf(numbers(300)));
            eventually(() -> assertThat(pending()).isZero());
        }
    }

    private static Mono<Void> failingWithKey(BrokerMessage message) {
        return message.key() == null ? Mono.empty() : Mono.error(new IllegalStateException("not now"));
    }

    private void publishWithKey(String text) {
        redis().commands().xadd(topic, "data", text, "metadata", "{\"partitionKey\":\"ann\"}");
    }

    /** Publishes messages that a consumer has got when it crashes. */
    private List<String> leavePending(String... texts) {
        redis().commands()
                .xgroupCreate(StreamOffset.from(topic, "0"), BrokerClient.GROUP, XGroupCreateArgs.Builder.mkstream());
        List<String> ids = Stream.of(texts).map(this::publish).toList();
        redis().commands().xreadgroup(CRASHED, StreamOffset.lastConsumed(topic));
        return ids;
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private String publish(String text) {
        return Objects.requireNonNull(redis().commands().xadd(topic, "data", text));
    }

    private long pending() {
        return redis().commands().xpending(topic, BrokerClient.GROUP).getCount();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }

    private static EmbeddedRedis redis() {
        return Objects.requireNonNull(redis, "started before all tests");
    }
}
