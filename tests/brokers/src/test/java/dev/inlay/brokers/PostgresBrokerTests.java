package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.util.retry.Retry;

/** What is special about {@code pubsub.postgresql}, besides the kit. */
class PostgresBrokerTests {

    private static final int KEYS = 20;
    private static final int MESSAGES_OF_A_KEY = 40;

    private static PostgresServer server;

    private final List<MessageBroker> brokers = new ArrayList<>();
    private final List<Disposable> subscriptions = new ArrayList<>();
    private String database;

    /** Only for the brokers of {@link #openThrough}. */
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @BeforeAll
    static void startServer() throws IOException {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = server.createDatabase();
    }

    @AfterEach
    void closeBrokers() {
        subscriptions.forEach(Disposable::dispose);
        brokers.forEach(broker -> {
            CompletableFuture<Void> closed = broker.close().toFuture();
            eventually(() -> {
                clock.advanceTimeBy(Duration.ofSeconds(1));
                assertThat(closed).isDone();
            });
        });
    }

    @Test
    void instances_that_start_at_the_same_time_create_the_tables_once() {
        List<MessageBroker> instances =
                List.of(create(Map.of()), create(Map.of()), create(Map.of()), create(Map.of()), create(Map.of()));

        await(Flux.fromIterable(instances).flatMap(MessageBroker::init).then());

        await(instances.get(0).createGroup("orders", "shop"));
        publish(instances.get(1), "orders", "1", "");
        assertThat(await(instances.get(2).countWaiting("orders", "shop"))).isEqualTo(1);
    }

    @Test
    void a_user_without_the_right_to_create_tables_gets_the_statements_for_an_administrator() throws SQLException {
        execute("create role clerk login", "revoke create on schema public from public");
        MessageBroker broker = create(Map.of("user", "clerk"));

        String message = String.valueOf(failureOf(broker.init()).getMessage());
        assertThat(message).contains("permission denied", "create table inlay_pubsub_messages", "to \"clerk\"");

        execute(message.substring(message.indexOf('\n'), message.lastIndexOf(';')));
        await(broker.init());
        await(broker.createGroup("orders", "shop"));
        publish(broker, "orders", "1", "");
        assertThat(await(broker.countWaiting("orders", "shop"))).isEqualTo(1);
    }

    @Test
    void order_by_key_is_kept_by_three_members_of_which_one_is_cut_off_and_one_leaves() throws SQLException {
        execute("create role unlucky superuser login");
        List<String> handled = new CopyOnWriteArrayList<>();
        MessageHandler handler = message -> Mono.delay(Duration.ofMillis(1))
                .doOnNext(tick -> handled.add(message.key() + " " + text(message)))
                .then();
        Map<String, String> shortLease = Map.of("processingTimeout", "2s");
        MessageBroker publisher = open(shortLease);
        MessageBroker unlucky = open(Map.of("processingTimeout", "2s", "user", "unlucky"));
        subscribe(publisher, "orders", handler);
        subscribe(unlucky, "orders", handler);
        Disposable leaving = subscribe(open(shortLease), "orders", handler);
        await(publisher.createGroup("orders", "shop"));

        List<String> published = new ArrayList<>();
        for (int number = 0; number < MESSAGES_OF_A_KEY; number++) {
            for (int key = 0; key < KEYS; key++) {
                publish(publisher, "orders", String.format("%03d", number), "key" + key);
                published.add("key" + key + " " + String.format("%03d", number));
            }
            if (number == MESSAGES_OF_A_KEY / 3) {
                leaving.dispose();
            } else if (number == MESSAGES_OF_A_KEY / 2) {
                execute(
                        "alter role unlucky nologin",
                        "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'unlucky'");
            }
        }

        eventually(() -> assertThat(handled).containsAll(published));
        for (int key = 0; key < KEYS; key++) {
            String prefix = "key" + key + " ";
            assertThat(handled.stream().filter(each -> each.startsWith(prefix)).distinct())
                    .isSorted();
        }
    }

    @Test
    void subscriptions_continue_after_the_server_was_killed() throws IOException {
        List<String> received = new CopyOnWriteArrayList<>();
        MessageBroker broker = open(Map.of("processingTimeout", "3s"));
        await(broker.createGroup("orders", "shop"));
        subscribe(broker, "orders", message -> Mono.fromRunnable(() -> received.add(text(message))));
        publish(broker, "orders", "before", "");
        eventually(() -> assertThat(received).contains("before"));

        server.kill();
        failureOf(broker.publish(message("orders", "meanwhile", "")));
        server.restart();
        publish(broker, "orders", "after", "");

        eventually(() -> assertThat(received).contains("after"));
        assertThat(received).doesNotContain("meanwhile");
    }

    /** As when its machine is lost: nobody closes the connections, and the next server has the same address. */
    @Test
    void publishing_continues_when_the_server_has_vanished_and_another_one_has_taken_its_place() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(server.port())) {
            MessageBroker broker = openThrough(proxy);
            await(broker.createGroup("orders", "shop"));

            proxy.silencePresent();
            CompletableFuture<Void> lost =
                    broker.publish(message("orders", "meanwhile", "")).toFuture();
            eventually(() -> {
                clock.advanceTimeBy(Duration.ofSeconds(20));
                assertThat(lost).isCompletedExceptionally();
            });

            publish(broker, "orders", "after", "");
        }
    }

    @Test
    void messages_do_not_wait_when_the_connection_for_notifications_has_vanished() throws IOException {
        List<String> received = new CopyOnWriteArrayList<>();
        try (TcpProxy proxy = TcpProxy.to(server.port())) {
            MessageBroker broker = openThrough(proxy);
            await(broker.createGroup("orders", "shop"));
            subscribe(broker, "orders", message -> Mono.fromRunnable(() -> received.add(text(message))));
            MessageBroker publisher = open(Map.of());
            publish(publisher, "orders", "before", "");
            eventually(() -> assertThat(received).containsExactly("before"));

            proxy.silencePresent();

            // The first ones can be given to a connection whose replies are lost.
            eventually(() -> {
                clock.advanceTimeBy(Duration.ofSeconds(1));
                publish(publisher, "orders", "after", "");
                assertThat(received).contains("after");
            });
        }
    }

    /** A broker that looks for messages without a notification only after hours. */
    private MessageBroker openThrough(TcpProxy proxy) {
        MessageBroker broker = manifest(Map.of("port", Integer.toString(proxy.port()), "processingTimeout", "9h"))
                .at(TimeSource.of(clock))
                .create(MessageBroker.class);
        brokers.add(broker);
        await(broker.init());
        return broker;
    }

    /** Whoever remembers the last number would never see the first message. */
    @Test
    void a_message_that_is_committed_after_later_ones_is_delivered() throws SQLException {
        List<String> received = new CopyOnWriteArrayList<>();
        MessageBroker broker = open(Map.of());
        await(broker.createGroup("orders", "shop"));
        try (Connection connection = server.database(database).getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(
                    "insert into inlay_pubsub_messages (group_id, metadata, data) select id, '{}', 'late' from"
                            + " inlay_pubsub_groups");
            subscribe(broker, "orders", message -> Mono.fromRunnable(() -> received.add(text(message))));
            publish(broker, "orders", "early", "");
            eventually(() -> assertThat(received).containsExactly("early"));

            connection.commit();
        }
        eventually(() -> assertThat(received).containsExactly("early", "late"));
    }

    @Test
    void nothing_remains_of_a_message_that_all_groups_have_handled() throws SQLException {
        MessageBroker broker = open(Map.of());
        await(broker.createGroup("orders", "shop"));
        await(broker.createGroup("orders", "bank"));
        publish(broker, "orders", "1", "");
        publish(broker, "orders", "2", "some key");
        assertThat(rows()).isEqualTo(4);

        subscribe(broker, "orders", "shop", message -> Mono.empty());
        eventually(() -> assertThat(rows()).isEqualTo(2));
        subscribe(broker, "orders", "bank", message -> Mono.empty());
        eventually(() -> assertThat(rows()).isZero());
    }

    @Test
    void a_message_that_is_handed_back_is_offered_again_without_the_back_off_of_a_failure() {
        List<String> offered = new CopyOnWriteArrayList<>();
        MessageBroker broker = open(Map.of("processingTimeout", "1h"));
        await(broker.createGroup("orders", "shop"));
        publish(broker, "orders", "first", "some key");
        publish(broker, "orders", "second", "some key");

        SubscribeRequest request =
                new SubscribeRequest("orders", "shop", Map.of("redeliveryInitialInterval", "1h"), 1, Mono.never());
        subscriptions.add(Calls.nonBlocking(broker.subscribe(request, message -> {
                    offered.add(text(message));
                    return offered.size() == 1 ? Mono.error(new HandBackException()) : Mono.empty();
                }))
                .subscribe());

        eventually(() -> assertThat(offered).startsWith("first", "first").contains("second"));
    }

    @Test
    void an_expired_message_is_neither_delivered_nor_in_the_way_of_the_next_one_with_its_key() throws SQLException {
        List<String> received = new CopyOnWriteArrayList<>();
        MessageBroker broker = open(Map.of());
        await(broker.createGroup("orders", "shop"));
        await(broker.publish(new BrokerMessage(
                "orders", bytes("old"), Map.of("ttlInSeconds", "60", BrokerMessage.KEY, "some key"))));
        publish(broker, "orders", "new", "some key");
        assertThat(await(broker.countWaiting("orders", "shop"))).isEqualTo(2);

        execute("update inlay_pubsub_messages set expires_at = expires_at - interval '61 seconds'");

        assertThat(await(broker.countWaiting("orders", "shop"))).isEqualTo(1);
        subscribe(broker, "orders", message -> Mono.fromRunnable(() -> received.add(text(message))));
        eventually(() -> assertThat(received).containsExactly("new"));
    }

    private MessageBroker open(Map<String, String> metadata) {
        MessageBroker broker = create(metadata);
        await(broker.init());
        return broker;
    }

    private MessageBroker create(Map<String, String> metadata) {
        MessageBroker broker = manifest(metadata).create(MessageBroker.class);
        brokers.add(broker);
        return broker;
    }

    private TestManifest manifest(Map<String, String> metadata) {
        return TestManifest.of("pubsub.postgresql")
                .with("connectionString", server.url(database))
                .with(metadata);
    }

    private Disposable subscribe(MessageBroker broker, String topic, MessageHandler handler) {
        return subscribe(broker, topic, "shop", handler);
    }

    /** Subscribes again after failures, as the runtime does. */
    private Disposable subscribe(MessageBroker broker, String topic, String group, MessageHandler handler) {
        SubscribeRequest request = new SubscribeRequest(topic, group, Map.of(), 1, Mono.never());
        Disposable subscription = Calls.nonBlocking(broker.subscribe(request, handler))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(200)))
                .subscribe();
        subscriptions.add(subscription);
        return subscription;
    }

    private static void publish(MessageBroker broker, String topic, String text, String key) {
        await(broker.publish(message(topic, text, key)));
    }

    private static BrokerMessage message(String topic, String text, String key) {
        return new BrokerMessage(topic, bytes(text), Map.of(BrokerMessage.KEY, key));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    private void execute(String... statements) throws SQLException {
        try (Connection connection = server.database(database).getConnection();
                Statement statement = connection.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        }
    }

    private long rows() throws SQLException {
        try (Connection connection = server.database(database).getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select count(*) from inlay_pubsub_messages")) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
