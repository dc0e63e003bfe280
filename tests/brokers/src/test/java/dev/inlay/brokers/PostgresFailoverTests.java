package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.testkit.internal.postgres.PostgresPair;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * {@code pubsub.postgresql} with a standby that is promoted, and behind PgBouncer, and the mailbox of a cluster beside a standby. The kit has
 * the address that moves.
 */
class PostgresFailoverTests {

    private static final String TOPIC = "orders";

    @TempDir
    static Path folder;

    private static PostgresPair servers;
    private static int databases;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final MessageHandler receiver = message -> Mono.fromRunnable(() -> received.add(text(message)));
    private String database = "";

    @BeforeAll
    static void startServers() throws IOException, SQLException {
        servers = PostgresServer.startPair(folder);
    }

    @AfterAll
    static void stopServers() throws IOException {
        servers.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = "failover_" + ++databases;
        servers.execute("postgres", "create database " + database);
    }

    @AfterEach
    void closeResources() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void with_several_hosts_every_confirmed_event_is_delivered_and_the_subscription_outlasts_the_failover()
            throws Exception {
        servers.ensureStandby();
        String hosts = host(servers.standbyPort()) + "," + host(servers.primaryPort());
        MessageBroker broker =
                open(manifest(hosts, "?target_session_attrs=read-write").with("processingTimeout", "3s"));
        subscribe(broker, receiver);
        List<String> confirmed = new CopyOnWriteArrayList<>();
        resources.push(Flux.interval(Duration.ofMillis(5))
                .onBackpressureDrop()
                .concatMap(
                        number -> broker.publish(message("event " + number))
                                .doOnSuccess(done -> confirmed.add("event " + number))
                                .onErrorComplete(),
                        0)
                .subscribe()::dispose);
        eventually(() -> assertThat(received).hasSizeGreaterThan(20));

        servers.demote();
        assertThat(failureOf(broker.ping())).hasMessageContaining("read-only");
        servers.promote();

        publish(broker, "after");
        await(broker.ping());
        List<String> expected = List.copyOf(confirmed);
        eventually(() -> assertThat(received).containsAll(expected).contains("after"));
    }

    /** The server keeps its start time, and may have lost asynchronous commits as in a restart. */
    @Test
    void a_recovery_from_the_crash_of_one_process_counts_as_a_restart() throws SQLException {
        String started = servers.execute(database, "select pg_postmaster_start_time()");
        String run = servers.execute(database, PostgresProbes.SERVER_RUN);
        servers.execute(database, "checkpoint");
        assertThat(servers.execute(database, PostgresProbes.SERVER_RUN)).isEqualTo(run);

        String writer = servers.execute(database, "select pid from pg_stat_activity where backend_type = 'walwriter'");
        assertThat(ProcessHandle.of(Long.parseLong(writer)).orElseThrow().destroyForcibly())
                .isTrue();

        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> assertThat(servers.execute(database, PostgresProbes.SERVER_RUN))
                        .isNotEqualTo(run));
        assertThat(servers.execute(database, "select pg_postmaster_start_time()"))
                .isEqualTo(started);
    }

    /** The subscriber polls only after hours, so its connection for notifications must move by itself. */
    @Test
    void connections_that_stay_open_to_a_fenced_primary_are_replaced_without_a_failed_publish() throws Exception {
        servers.ensureStandby();
        TestManifest manifest = manifest(host(servers.address().port()), "").with("processingTimeout", "9h");
        subscribe(open(manifest), receiver);
        // Not started, so that no check in the background replaces its connections before the publish.
        MessageBroker publisher = create(manifest);
        publish(publisher, "before");
        eventually(() -> assertThat(received).contains("before"));

        servers.fence();
        servers.promote();

        publish(publisher, "after");
        eventually(() -> assertThat(received).contains("after"));
    }

    @Test
    void the_acknowledgement_of_an_event_that_was_not_replicated_removes_no_later_event() throws Exception {
        servers.ensureStandby();
        MessageBroker broker = open(manifest(host(servers.address().port()), "").with("processingTimeout", "9h"));
        await(broker.createGroup(TOPIC, "shop"));
        servers.stopReplication();
        Sinks.Empty<Void> handled = Sinks.empty();
        Sinks.Empty<Void> stop = Sinks.empty();
        CompletableFuture<Void> subscription = broker.subscribe(
                        new SubscribeRequest(TOPIC, "shop", Map.of(), 1, stop.asMono()),
                        message -> receiver.handle(message).then(handled.asMono()))
                .toFuture();
        publish(broker, "lost");
        eventually(() -> assertThat(received).contains("lost"));
        String row = "select id || ' ' || attempts from inlay_pubsub_messages";
        String lost = servers.execute(database, row);
        stop.tryEmitEmpty();
        servers.demote();
        servers.promote();
        publish(broker, "new");
        // As a member does that takes it, and then crashes.
        servers.execute(database, "update inlay_pubsub_messages set attempts = 1, due_at = now()");
        assertThat(servers.execute(database, row)).isEqualTo(lost);

        handled.tryEmitEmpty();
        eventually(() -> assertThat(subscription).isDone());

        assertThat(await(broker.peek(TOPIC, "shop", 10)
                        .map(PostgresFailoverTests::text)
                        .collectList()))
                .containsExactly("new");
    }

    @Test
    void a_host_that_does_not_respond_does_not_hold_up_the_next_one() throws IOException {
        try (TcpProxy silent = TcpProxy.to(servers.primaryPort())) {
            silent.swallowReplies();

            publish(
                    open(manifest(host(silent.port()) + "," + host(servers.primaryPort()), "")
                            .with("timeout", "1h")),
                    "1");
        }
    }

    @Test
    void one_timeout_replaces_all_connections_to_a_server_that_has_vanished() throws Exception {
        try (TcpProxy proxy = TcpProxy.to(servers.primaryPort())) {
            MessageBroker broker = create(manifest(host(proxy.port()), "").with("timeout", "2s"));
            String sessions = "from pg_stat_activity where datname = '" + database + "'";
            Awaitility.await().atMost(Calls.TIMEOUT).ignoreExceptions().until(() -> {
                await(Flux.range(0, 32).flatMap(number -> broker.ping()).then());
                return servers.execute("postgres", "select count(*) > 2 " + sessions)
                        .equals("t");
            });

            proxy.swallowReplies();
            failureOf(broker.ping());

            eventually(() -> assertThat(servers.execute("postgres", "select count(*) " + sessions))
                    .isEqualTo("0"));
            proxy.passReplies();
            Awaitility.await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> await(broker.ping()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "transaction"})
    void instances_migrate_publish_and_receive_through_pgbouncer(String mode) throws Exception {
        servers.execute(database, "create schema shop");
        PgBouncer pooler = new PgBouncer(servers.primaryPort(), mode, mode.equals("session") ? 30 : 2, folder);
        resources.push(pooler);
        List<MessageBroker> instances =
                List.of("?search_path=shop", "?options=-c%20search_path%3Dshop", "?search_path=shop").stream()
                        .map(settings ->
                                create(manifest(host(pooler.port()), settings).with("processingTimeout", "9h")))
                        .toList();
        await(Flux.fromIterable(instances).flatMap(MessageBroker::init).then());
        subscribe(instances.get(0), receiver);

        List<String> events =
                IntStream.range(0, 60).mapToObj(number -> "event " + number).toList();
        await(Flux.range(0, events.size())
                .flatMap(number -> instances.get(number % 3).publish(message(events.get(number))), 6)
                .then());

        eventually(() -> assertThat(received).containsExactlyInAnyOrderElementsOf(events));
        assertThat(servers.execute(database, "select count(*) from shop.inlay_pubsub_groups"))
                .isEqualTo("1");
    }

    @Test
    void nothing_remains_in_a_session_that_pgbouncer_gives_to_other_clients() throws Exception {
        PgBouncer pooler = new PgBouncer(servers.primaryPort(), "transaction", 1, folder);
        resources.push(pooler);
        MessageBroker broker = open(manifest(host(pooler.port()), ""));
        subscribe(broker, receiver);
        publish(broker, "1");
        eventually(() -> assertThat(received).contains("1"));

        try (Connection other = DriverManager.getConnection(PostgresPair.jdbcUrl(host(pooler.port()), database));
                Statement statement = other.createStatement();
                ResultSet row = statement.executeQuery("""
                        select current_setting('enable_seqscan'), (select count(*) from pg_prepared_statements),
                          (select count(*) from pg_listening_channels()), (select count(*) from pg_locks where locktype = 'advisory')""")) {
            assertThat(row.next()).isTrue();
            assertThat(List.of(row.getString(1), row.getString(2), row.getString(3), row.getString(4)))
                    .containsExactly("on", "0", "0", "0");
        }
    }

    @Test
    void the_parameters_of_libpq_and_pgx_do_not_reach_the_server() {
        String parameters =
                "?channel_binding=prefer&gssencmode=disable&keepalives=1&keepalives_idle=30&sslcompression=0"
                        + "&fallback_application_name=shop&load_balance_hosts=random&ssl_min_protocol_version=TLSv1.2&sslsni=1"
                        + "&sslcertmode=allow&hostaddr=127.0.0.1&connect_timeout=0&pool_max_conns=3&min_read_buffer_size=8192";

        publish(open(manifest(host(servers.primaryPort()), parameters)), "1");
    }

    @Test
    void the_mailbox_is_not_truncated_while_a_standby_protects_a_dump() throws Exception {
        servers.ensureStandby();
        MailboxStore mailbox = mailboxOfAnOrdinaryUser();
        servers.awaitReplication();
        configureStandby("on", "0");
        resources.push(() -> configureStandby("off", "default"));
        Statement dump = beginSnapshot(servers.standbyPort());
        dump.execute("lock table inlay_cluster_mailbox in access share mode");
        beginSnapshot(servers.primaryPort());
        fillWithDeadRows(mailbox);

        await(mailbox.compact());

        // A commit that is flushed, so that the standby has replayed all locks before it.
        servers.execute(database, "create table later ()");
        servers.awaitReplication();
        assertThat(dump.execute("select 1")).isTrue();

        configureStandby("off", "default");
        dump.execute("commit");
        await(mailbox.compact());
        assertThat(Long.parseLong(servers.execute(database, "select pg_total_relation_size('inlay_cluster_mailbox')")))
                .isLessThan(1 << 20);
    }

    /** Such a user sees only some columns of the sessions of others. */
    private MailboxStore mailboxOfAnOrdinaryUser() throws SQLException {
        servers.execute(database, "create role clerk login; grant create on schema public to clerk");
        ClusterStore store = TestManifest.of(new PostgresClusterStoreFactory())
                .with("connectionString", "postgres://clerk@" + host(servers.primaryPort()) + "/" + database)
                .create(ClusterStore.class);
        resources.push(() -> await(store.close()));
        MailboxStore mailbox = Objects.requireNonNull(store.mailbox());
        await(mailbox.createTable());
        return mailbox;
    }

    private void configureStandby(String feedback, String maxDelay) throws SQLException {
        try (Connection connection = connect(servers.standbyPort());
                Statement statement = connection.createStatement()) {
            statement.execute("alter system set hot_standby_feedback = " + feedback);
            statement.execute("alter system set max_standby_streaming_delay = " + maxDelay);
            statement.execute("select pg_reload_conf()");
        }
        eventually(() -> assertThat(servers.execute(database, "select count(backend_xmin) from pg_stat_replication"))
                .isEqualTo(feedback.equals("on") ? "1" : "0"));
    }

    private Connection connect(int port) throws SQLException {
        return DriverManager.getConnection(PostgresPair.jdbcUrl(host(port), database));
    }

    private Statement beginSnapshot(int port) throws SQLException {
        Connection connection = connect(port);
        resources.push(connection);
        Statement statement = connection.createStatement();
        statement.execute("begin isolation level repeatable read; select 1");
        return statement;
    }

    /** 10 MB in 200 transactions. */
    private static void fillWithDeadRows(MailboxStore mailbox) {
        byte[] frames = new byte[100_000];
        new Random(Long.getLong("inlay.seed", 1)).nextBytes(frames);
        for (int sequence = 1; sequence <= 100; sequence++) {
            MailboxStore.Key key = new MailboxStore.Key("bob", "ann", sequence);
            await(mailbox.insert(List.of(new MailboxStore.Row(key, frames))));
            await(mailbox.delete(List.of(key)));
        }
    }

    private static String host(int port) {
        return "127.0.0.1:" + port;
    }

    private TestManifest manifest(String hosts, String parameters) {
        return TestManifest.of("pubsub.postgresql")
                .with("connectionString", "postgres://postgres@" + hosts + "/" + database + parameters);
    }

    private MessageBroker create(TestManifest manifest) {
        MessageBroker broker = manifest.create(MessageBroker.class);
        resources.push(() -> await(broker.close()));
        return broker;
    }

    private MessageBroker open(TestManifest manifest) {
        MessageBroker broker = create(manifest);
        await(broker.init());
        return broker;
    }

    /** Once: the runtime would subscribe again only after a long backoff. */
    private void subscribe(MessageBroker broker, MessageHandler handler) {
        await(broker.createGroup(TOPIC, "shop"));
        SubscribeRequest request = new SubscribeRequest(TOPIC, "shop", Map.of(), 1, Mono.never());
        resources.push(Calls.nonBlocking(broker.subscribe(request, handler)).subscribe()::dispose);
    }

    private static void publish(MessageBroker broker, String text) {
        await(broker.publish(message(text)));
    }

    private static BrokerMessage message(String text) {
        return new BrokerMessage(TOPIC, text.getBytes(StandardCharsets.UTF_8), Map.of());
    }

    private static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
