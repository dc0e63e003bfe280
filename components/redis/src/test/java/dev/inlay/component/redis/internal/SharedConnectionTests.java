package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.RedisNodes;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Subscriptions that share a connection keep all promises. No message is redelivered in time here, so a lost one fails its test. */
@Tag("slow")
class SharedConnectionTests {

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void closeAll() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
    }

    @Test
    void many_subscriptions_need_few_connections_and_leave_nothing_behind() throws IOException {
        TestRedis redis = server();
        BrokerClient client = client(redis.address());
        List<Subscriber> all = subscribers(client, StreamReaders.TOPICS_PER_CONNECTION + 1);

        deliverToEach(redis, all, "1");
        deliverToEach(redis, all, "2");

        eventually(() -> assertThat(redis.clients()).isEqualTo(1 + StreamReaders.MAX_EXCLUSIVE + 2));
        all.forEach(subscriber -> subscriber.stop.tryEmitEmpty());
        for (Subscriber subscriber : all) {
            subscriber.stop();
            assertThat(subscriber.received).containsExactly("1", "2");
            assertThat(redis.commands().xinfoConsumers(subscriber.topic, BrokerClient.GROUP))
                    .isEmpty();
        }
        eventually(() -> assertThat(redis.clients()).isEqualTo(1 + StreamReaders.MAX_EXCLUSIVE));
    }

    @Test
    void a_full_subscription_fetches_nothing_and_holds_up_no_other() throws IOException {
        TestRedis redis = server();
        BrokerClient client = client(redis.address(), "queueDepth", "5", "concurrency", "5");
        Sinks.Empty<Void> resumed = Sinks.empty();
        Subscriber full = new Subscriber(client, "full", Map.of(), message -> resumed.asMono());
        Subscriber other = new Subscriber(client, "other");
        numbers(100).forEach(text -> publish(redis, "full", text));

        numbers(30).forEach(text -> deliverToEach(redis, List.of(other), text));

        eventually(() -> assertThat(pending(redis, "full")).isBetween(6L, 10L));
        resumed.tryEmitEmpty();
        eventually(() -> assertThat(full.received).containsExactlyInAnyOrderElementsOf(numbers(100)));
    }

    @Test
    void a_subscription_gets_no_more_bytes_because_another_has_room() throws IOException {
        TestRedis redis = server();
        BrokerClient client = client(redis.address());
        String large = "x".repeat(1000);
        Subscriber small = new Subscriber(
                client,
                "small",
                Map.of("deliveryWindowBytes", "3000"),
                message -> message.data()[0] == 'x' ? Mono.never() : Mono.empty());
        Subscriber other = new Subscriber(client, "other");
        // From these it learns the size of its messages.
        deliverToEach(redis, List.of(small, other), "y".repeat(1000));
        deliverToEach(redis, List.of(small, other), "z".repeat(1000));

        redis.commands().multi();
        numbers(50).forEach(number -> publish(redis, "small", large));
        redis.commands().exec();

        deliverToEach(redis, List.of(other), "after");
        eventually(() -> assertThat(pending(redis, "small")).isBetween(3L, 4L));
    }

    @Test
    void no_message_is_lost_or_repeated_while_subscriptions_come_and_go() throws IOException {
        TestRedis redis = server();
        BrokerClient client = client(redis.address());
        Subscriber steady = new Subscriber(client, "steady");
        for (String round : numbers(20)) {
            Subscriber brief = new Subscriber(client, "brief-" + round);
            deliverToEach(redis, List.of(brief), "first");
            publish(redis, "steady", round);
            publish(redis, brief.topic, "last");
            brief.stop();

            assertThat(pending(redis, brief.topic)).isZero();
            assertThat(Calls.await(client.broker().countWaiting(brief.topic, "")))
                    .isEqualTo(2 - brief.received.size());
        }
        eventually(() -> assertThat(steady.received).isEqualTo(numbers(20)));
    }

    @Test
    void two_subscriptions_to_one_topic_are_two_consumers() throws IOException {
        TestRedis redis = server();
        BrokerClient client = client(redis.address(), "queueDepth", "1", "concurrency", "1");
        new Subscriber(client, "twice", Map.of(), message -> Mono.never());
        new Subscriber(client, "twice", Map.of(), message -> Mono.never());

        numbers(10).forEach(text -> publish(redis, "twice", text));

        eventually(() -> assertThat(
                        redis.commands().xpending("twice", BrokerClient.GROUP).getConsumerMessageCount())
                .hasSize(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_topic_that_is_deleted_or_overwritten_stops_no_other(boolean isOverwritten) throws IOException {
        TestRedis redis = server();
        List<Subscriber> all = subscribers(client(redis.address()), 3);
        deliverToEach(redis, all, "before");
        String broken = all.get(0).topic;

        if (isOverwritten) {
            redis.commands().set(broken, "no stream");
        } else {
            redis.commands().del(broken);
        }

        numbers(3).forEach(text -> deliverToEach(redis, all.subList(1, 3), text));
        if (isOverwritten) {
            redis.commands().del(broken);
        }
        deliverToEach(redis, all, "after");
    }

    @Test
    void lost_replies_neither_lose_nor_repeat_nor_reorder_messages() throws IOException {
        TestRedis redis = server();
        TcpProxy proxy = own(TcpProxy.to(redis.port()));
        List<Subscriber> all = subscribers(client("127.0.0.1:" + proxy.port()), 3);
        deliverToEach(redis, all, "0");

        proxy.swallowReplies();
        for (String text : numbers(200).subList(1, 200)) {
            all.forEach(subscriber -> publish(redis, subscriber.topic, text));
        }
        proxy.cut();
        proxy.passReplies();

        for (Subscriber subscriber : all) {
            eventually(() -> assertThat(subscriber.received).isEqualTo(numbers(200)));
            eventually(() -> assertThat(pending(redis, subscriber.topic)).isZero());
        }
    }

    @Test
    void a_user_who_may_not_unblock_gets_a_connection_for_each_subscription() throws IOException {
        TestRedis redis = server("user default on nopass ~* +@all -client +client|list +client|id");

        assertOwnConnections(redis, client(redis.address()));
    }

    @Test
    void a_server_that_refuses_keys_of_different_slots_gets_a_connection_for_each_subscription(@TempDir Path folder)
            throws IOException {
        TestRedis redis = own(RedisNodes.start(folder.resolve("nodes.conf"), TestRedis::startWithStores));
        RedisNodes.formCluster(redis);

        assertOwnConnections(redis, client(redis.address()));
    }

    @Test
    void a_proxy_with_client_ids_of_its_own_gets_a_connection_for_each_subscription() throws IOException {
        TestRedis redis = server();
        TcpProxy proxy = own(TcpProxy.to(redis.port()));
        proxy.alterRequests(bytes -> new String(bytes, ISO_8859_1)
                .replaceAll("UNBLOCK\r\n\\$\\d+\r\n\\d+", "UNBLOCK\r\n\\$1\r\n0")
                .getBytes(ISO_8859_1));

        assertOwnConnections(redis, client("127.0.0.1:" + proxy.port()));
    }

    private static void assertOwnConnections(TestRedis redis, BrokerClient client) {
        List<Subscriber> all = subscribers(client, 3);
        List<String> sent = new ArrayList<>();
        eventually(() -> {
            sent.add(Integer.toString(sent.size()));
            deliverToEach(redis, all.subList(0, 1), sent.get(sent.size() - 1));
            assertThat(redis.clients()).isEqualTo(1 + StreamReaders.MAX_EXCLUSIVE + 1 + all.size());
        });
        assertThat(all.get(0).received).isEqualTo(sent);
        deliverToEach(redis, all, "after");
    }

    private TestRedis server(String... settings) throws IOException {
        return own(TestRedis.startWithStores(settings));
    }

    /** A broker whose next subscriptions share a connection. */
    private BrokerClient client(String address, String... metadata) {
        String[] patient = Stream.concat(
                        Stream.of("processingTimeout", "1h", "redeliverInterval", "1h"), Stream.of(metadata))
                .toArray(String[]::new);
        BrokerClient client = own(BrokerClient.open(address, patient));
        numbers(StreamReaders.MAX_EXCLUSIVE).forEach(number -> new Subscriber(client, "exclusive-" + number));
        return client;
    }

    private <T extends AutoCloseable> T own(T resource) {
        opened.add(resource);
        return resource;
    }

    private static List<Subscriber> subscribers(BrokerClient client, int count) {
        return numbers(count).stream()
                .map(number -> new Subscriber(client, "topic-" + number))
                .toList();
    }

    private static void deliverToEach(TestRedis redis, List<Subscriber> subscribers, String text) {
        subscribers.forEach(subscriber -> publish(redis, subscriber.topic, text));
        eventually(() -> assertThat(subscribers).allMatch(subscriber -> subscriber.received.contains(text)));
    }

    private static void publish(TestRedis redis, String topic, String text) {
        redis.commands().xadd(topic, "data", text);
    }

    private static long pending(TestRedis redis, String topic) {
        return redis.commands().xpending(topic, BrokerClient.GROUP).getCount();
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    private static final class Subscriber {

        private final String topic;
        private final List<String> received = new CopyOnWriteArrayList<>();
        private final Sinks.Empty<Void> stop = Sinks.empty();
        private final CompletableFuture<?> end;

        Subscriber(BrokerClient client, String topic) {
            this(client, topic, Map.of(), message -> Mono.empty());
        }

        Subscriber(BrokerClient client, String topic, Map<String, String> metadata, MessageHandler handler) {
            this.topic = topic;
            // On this thread, so that the connections are assigned in the order of the calls.
            this.end = client.broker()
                    .subscribe(
                            new SubscribeRequest(topic, "", metadata, 1, stop.asMono()),
                            message -> handler.handle(message)
                                    .doOnSuccess(done -> received.add(BrokerClient.text(message))))
                    .toFuture();
        }

        void stop() {
            stop.tryEmitEmpty();
            Calls.await(Mono.fromFuture(end));
        }
    }
}
