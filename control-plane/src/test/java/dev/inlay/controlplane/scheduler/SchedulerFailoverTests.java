package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.StringValue;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.scheduler.TestApp.Answer;
import dev.inlay.controlplane.scheduler.store.JdbcJobStore;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.testkit.internal.postgres.PostgresPair;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.time.TimeSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.netty.tcp.TcpResources;

/** The scheduler on a PostgreSQL whose standby is promoted, and behind PgBouncer. */
@Tag("slow")
class SchedulerFailoverTests {

    /** With data, which are read in a connection of their own. */
    private static final Job NOW = Job.newBuilder()
            .setDueTime("0s")
            .setData(Any.pack(StringValue.of("x".repeat(100_000))))
            .build();

    @TempDir
    static Path folder;

    private static PostgresPair servers;
    private static int databases;

    private Duration skew = Duration.ZERO;
    private final TimeSource time =
            TimeSource.system().withClock(() -> Instant.now().plus(skew));
    private final ProcessReadiness readiness = new ProcessReadiness(time);
    private final List<Integer> exits = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private String database = "";

    @BeforeAll
    static void startServers() throws IOException, SQLException {
        servers = new PostgresPair(
                folder,
                (data, port) -> EmbeddedPostgres.builder()
                        .setPort(port)
                        .setDataDirectory(data)
                        .setCleanDataDirectory(false)
                        .setPGStartupWait(Calls.TIMEOUT)
                        .setServerConfig("synchronous_commit", "on")
                        .start());
    }

    @AfterAll
    static void stopServers() throws IOException {
        servers.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = "failover_" + ++databases;
        servers.execute("postgres", "create database " + database);
        readiness.start();
        resources.push(readiness::stop);
    }

    @AfterEach
    void closeResources() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
        assertThat(exits).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itIsNotReadyOnAReadOnlyServerAndTriggersOnTheNewPrimary(boolean isOneAddress) throws Exception {
        servers.ensureStandby();
        TestApp app = start(
                "only",
                isOneAddress
                        ? host(servers.address().port())
                        : host(servers.primaryPort()) + "," + host(servers.standbyPort()));
        app.watch(Answer.SUCCESS);
        app.schedule("before", NOW);
        eventually(() -> assertThat(app.names()).isEmpty());

        if (isOneAddress) {
            // Its connections stay open.
            servers.fence();
        } else {
            servers.demote();
        }
        eventually(() -> assertThat(readiness.isReady()).isFalse());
        servers.promote();

        eventually(() -> assertThat(readiness.isReady()).isTrue());
        app.schedule("after", NOW);
        eventually(() -> assertThat(app.receivedNames()).contains("before", "after"));
    }

    @Test
    void dueTimesFollowTheClockOfTheDatabase() throws Exception {
        skew = Duration.ofDays(1);
        TestApp app = start("only", host(servers.address().port()));
        app.watch(Answer.SUCCESS);

        app.schedule(
                "later",
                Job.newBuilder()
                        .setDueTime(Instant.now().plusSeconds(3_000).toString())
                        .build());
        app.schedule("soon", Job.newBuilder().setDueTime("100ms").build());

        eventually(() -> assertThat(app.names()).containsExactly("later"));
        assertThat(app.receivedNames()).containsExactly("soon");
    }

    @Test
    void aJobWhoseResultWasNotReplicatedIsTriggeredAgain() throws Exception {
        servers.ensureStandby();
        TestApp app = start("only", host(servers.address().port()));
        TestApp.Stream stream = app.watch(Answer.NONE);
        app.schedule("report", NOW);
        eventually(() -> assertThat(app.receivedNames()).containsExactly("report"));
        servers.stopReplication();
        stream.finish(app.received().get(0).getId(), true);
        eventually(() -> assertThat(app.names()).isEmpty());

        servers.demote();
        servers.promote();

        eventually(() -> assertThat(app.receivedNames()).containsExactly("report", "report"));
        stream.finish(app.received().get(1).getId(), true);
    }

    @Test
    void aReplicaWhoseRegistrationWasNotReplicatedDoesNotTakeItsPredecessorForARival() throws Exception {
        servers.ensureStandby();
        String address = host(servers.address().port());
        try (JdbcJobStore crashed = new JdbcJobStore(PostgresPair.jdbcUrl(address, database), new Properties())) {
            crashed.join("only", "127.0.0.1:1").block();
        }
        servers.stopReplication();
        TestApp app = start("only", address);
        app.watch(Answer.SUCCESS);

        servers.demote();
        servers.promote();

        eventually(() -> assertThat(servers.execute(database, "select address from inlay_scheduler_replicas"))
                .isNotIn("", "127.0.0.1:1"));
        app.schedule("after", NOW);
        eventually(() -> assertThat(app.receivedNames()).contains("after"));
    }

    @Test
    void itIsNotReadyWhileTheServerDoesNotRespond() throws Exception {
        TcpProxy proxy = TcpProxy.to(servers.primaryPort());
        resources.push(proxy);
        start("only", host(proxy.port()));

        proxy.swallowReplies();
        eventually(
                () -> assertThat(readiness.unmet()).singleElement().asString().contains("no response"));

        proxy.passReplies();
        proxy.cut();
        eventually(() -> assertThat(readiness.isReady()).isTrue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "transaction"})
    void replicasWorkThroughPgBouncer(String mode) throws Exception {
        PgBouncer pooler = new PgBouncer(servers.primaryPort(), mode, mode.equals("session") ? 10 : 2, folder);
        resources.push(pooler);
        List<TestApp> apps = List.of(start("first", host(pooler.port())), start("second", host(pooler.port())));
        apps.forEach(app -> app.watch(Answer.SUCCESS));

        List<String> names =
                IntStream.range(0, 40).mapToObj(number -> "job-" + number).toList();
        for (int i = 0; i < names.size(); i++) {
            apps.get(i % 2).schedule(names.get(i), NOW);
        }

        eventually(() -> assertThat(apps.stream().flatMap(app -> app.receivedNames().stream()))
                .containsAll(names));
        eventually(() -> assertThat(apps.get(0).names()).isEmpty());
    }

    @Test
    void channelBindingThatIsRequiredInTheWordsOfLibpqIsNotIgnored() {
        String url = PostgresPair.jdbcUrl(host(servers.primaryPort()), database) + "&channel_binding=require";
        try (JdbcJobStore store = new JdbcJobStore(url, new Properties())) {
            assertThatThrownBy(() -> store.get("any").block()).hasMessageContaining("Channel binding is required");
        }
    }

    private static String host(int port) {
        return "127.0.0.1:" + port;
    }

    /** Starts a replica, and connects an application to it. */
    private TestApp start(String id, String hosts) {
        int port = FreePorts.find();
        resources.push(
                TestScheduler.start(
                        id,
                        port,
                        PostgresPair.jdbcUrl(hosts, database),
                        readiness,
                        exits::add,
                        TcpResources.get(),
                        time)::stop);
        TestApp app = new TestApp("shop", port);
        resources.push(app);
        eventually(() -> assertThat(readiness.isReady()).isTrue());
        return app;
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertion);
    }
}
