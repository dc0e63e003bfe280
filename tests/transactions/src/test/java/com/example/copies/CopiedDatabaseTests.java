package com.example.copies;

import static com.example.runs.Instance.LIMIT;
import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.example.copies.Store.Mails;
import com.example.copies.Store.Purchase;
import com.example.copies.Store.Wallet;
import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Server;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowStatus;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Mono;

/** The database of a running instance is replaced by a copy of another one, or goes back in time. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class CopiedDatabaseTests {

    private static final Path GUIDE = Path.of("../../docs/production.md");
    private static final List<String> ORDERS =
            IntStream.range(0, 20).mapToObj(n -> "order-" + n).toList();

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    Path home;

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private Instance start(String url, String... properties) {
        HikariDataSource pool = Instance.pool(url, 4);
        opened.push(pool);
        Instance instance = Instance.start(Store.class, Access.JDBC, pool, home, properties);
        opened.push(instance);
        eventually(() -> assertThat(instance.bean(JdbcTemplate.class)
                        .queryForList("select id from inlay_pubsub_groups where topic in ('orders', 'refunds')"))
                .hasSize(2));
        return instance;
    }

    private static DataSource database(Instance instance) {
        return instance.bean(DataSource.class);
    }

    private static Wallet wallet(Instance instance) {
        return instance.bean(ActorClient.class).proxy(Wallet.class, "ann");
    }

    private static boolean isState(String table) {
        return table.equals("inlay_state");
    }

    /** A call fails if it is in progress when the instance drops its actors. */
    private static void despiteFailures(Runnable assertion) {
        await().atMost(LIMIT).ignoreExceptionsInstanceOf(InlayException.class).untilAsserted(assertion::run);
    }

    @ParameterizedTest
    @EnumSource
    void aCopyCallsNoMemberOfTheOriginal(Server server, CapturedOutput log) {
        Instance production = start(server.newDatabase(), "inlay.cluster.lease=5s");
        Instance staging = start(server.newDatabase(), "inlay.cluster.lease=5s");
        ORDERS.forEach(id -> production.workflows().start(Purchase.class, id, Purchase::run));

        Dump.of(database(production)).restoreInto(database(staging));

        await().atMost(LIMIT)
                .until(() -> ManagedRuntime.of(staging.bean(InlayRuntime.class))
                                .clusterStatus()
                                .members()
                                .size()
                        == 2);
        WorkflowClient workflows = staging.bean(WorkflowClient.class);
        Mono.when(ORDERS.stream().map(workflows::cancel).toList()).block(LIMIT);
        for (String id : ORDERS) {
            eventually(() -> assertThat(staging.workflows().get(id).status()).isEqualTo(WorkflowStatus.CANCELED));
            assertThat(production.workflows().get(id).status()).isEqualTo(WorkflowStatus.RUNNING);
        }
        assertThat(log).as("an earlier release would have accepted it").doesNotContain("Refused a call");
    }

    @ParameterizedTest
    @EnumSource
    void afterTheStatementsOfTheGuideACopyRunsNoWaitingWork(Server server) throws IOException {
        Instance production = start(server.newDatabase(), "inlay.jobs.exclude=*");
        Instance staging = start(server.newDatabase());
        staging.jobs().enqueue(Mails.class, mails -> mails.send("before"));
        eventually(() -> assertThat(staging.bean(Mails.class).sent()).containsExactly("before"));
        production.jobs().enqueue(Mails.class, mails -> mails.send("to a customer"));
        production.workflows().start(Purchase.class, "tea", Purchase::run);
        wallet(production).deposit(100);
        ManagedRuntime.of(production.bean(InlayRuntime.class)).stopInbound().block(LIMIT);
        production.bean(PublishClient.class).blocking().publish("pubsub", "orders", "tea");

        Dump.of(database(production)).restoreInto(database(staging), statementsOfTheGuide(server));

        staging.jobs().enqueue(Mails.class, mails -> mails.send("after"), TaskOptions.after(Duration.ofSeconds(2)));
        eventually(() -> assertThat(staging.bean(Mails.class).sent()).contains("after"));
        despiteFailures(() -> assertThat(wallet(staging).total()).isEqualTo(100));
        assertThat(staging.bean(Mails.class).sent()).containsOnly("before", "after");
        assertThat(staging.workflows().get("tea")).isNull();
    }

    private static String[] statementsOfTheGuide(Server server) throws IOException {
        String[] statements = Files.readAllLines(GUIDE).stream()
                .filter(line -> line.startsWith("delete from "))
                .map(line -> line.substring(0, line.indexOf(';')))
                .filter(line -> !line.contains(server == Server.POSTGRESQL ? " where id " : " where key "))
                .toArray(String[]::new);
        assertThat(statements).isNotEmpty();
        return statements;
    }

    /** Only the state goes back, so no renewal of the lease can notice it. */
    @ParameterizedTest
    @EnumSource
    void nothingIsWrittenFromStateThatTheDatabaseHasLost(Server server) {
        Instance shop = start(server.newDatabase());
        wallet(shop).deposit(100);
        shop.workflows().start(Purchase.class, "tea", Purchase::run);
        shop.workflows().signal(Purchase.class, "tea", purchase -> purchase.add("kept"));
        Dump standby = Dump.of(database(shop)).only(CopiedDatabaseTests::isState);
        wallet(shop).save(60);
        shop.workflows().signal(Purchase.class, "tea", purchase -> purchase.add(" lost"));

        standby.restoreInto(database(shop));

        assertThatThrownBy(() -> wallet(shop).deposit(1))
                .isInstanceOfSatisfying(
                        InlayException.class, error -> assertThat(error.code()).isEqualTo(ActorError.ACTIVATION_LOST))
                .hasMessageContaining("has lost changes");
        wallet(shop).deposit(1);
        assertThat(wallet(shop).total()).isEqualTo(101);
        assertThat(wallet(shop).savings()).isZero();
        despiteFailures(() -> shop.workflows().signal(Purchase.class, "tea", purchase -> purchase.add(".")));
        assertThat(shop.bean(WorkflowClient.class).result("tea", String.class).block(LIMIT))
                .isEqualTo("kept.");
    }

    @ParameterizedTest
    @EnumSource
    void aRestoreThatStillListsTheInstanceEndsItsActors(Server server) {
        Instance shop = start(server.newDatabase());
        wallet(shop).deposit(100);
        Dump backup = Dump.of(database(shop));
        wallet(shop).save(60);
        awaitRenewal(shop);

        backup.restoreInto(database(shop));

        despiteFailures(() -> assertThat(wallet(shop).savings()).isZero());
    }

    @ParameterizedTest
    @EnumSource
    void aTaskThatWasRunningInTheBackupRunsAgain(Server server) {
        Instance shop = start(server.newDatabase());
        Mails mails = shop.bean(Mails.class);
        shop.jobs().enqueue(Mails.class, later -> later.sendSlowly("offer"));
        eventually(() -> assertThat(mails.sent()).containsExactly("offer"));
        Dump backup = Dump.of(database(shop));
        mails.finish();
        eventually(() -> assertThat(shop.bean(JdbcTemplate.class)
                        .queryForList("select queue from inlay_cluster_jobs where job_key like '%sendSlowly%'"))
                .isEmpty());
        awaitRenewal(shop);

        backup.restoreInto(database(shop));

        eventually(() -> assertThat(mails.sent()).containsExactly("offer", "offer"));
    }

    private static void awaitRenewal(Instance instance) {
        JdbcTemplate jdbc = instance.bean(JdbcTemplate.class);
        String expiry = "select expires_at from inlay_cluster_members";
        String before = jdbc.queryForObject(expiry, String.class);
        eventually(() -> assertThat(jdbc.queryForObject(expiry, String.class)).isNotEqualTo(before));
    }

    @ParameterizedTest
    @EnumSource
    void aListenerKeepsItsTopicWhenTheCopyNumbersTheGroupsDifferently(Server server) {
        Instance shop = start(server.newDatabase());
        String rename = "update inlay_pubsub_groups set topic = '%s' where topic = '%s'";

        new Dump(Map.of())
                .restoreInto(
                        database(shop),
                        rename.formatted("former", "orders"),
                        rename.formatted("orders", "refunds"),
                        rename.formatted("refunds", "former"));

        shop.bean(PublishClient.class).blocking().publish("pubsub", "orders", "tea");
        shop.bean(PublishClient.class).blocking().publish("pubsub", "refunds", "cake");
        eventually(() -> assertThat(shop.bean(Mails.class).sent()).hasSize(2));
        assertThat(shop.bean(Mails.class).sent()).containsExactlyInAnyOrder("ordered tea", "refunded cake");
    }

    @Test
    void aFailoverOfPostgresqlThatLosesNoRenewalEndsTheActors(@TempDir Path data) throws Throwable {
        EmbeddedPostgres.Builder server = EmbeddedPostgres.builder()
                .setPort(FreePorts.find())
                .setDataDirectory(data)
                .setCleanDataDirectory(false)
                .setPGStartupWait(LIMIT);
        EmbeddedPostgres[] running = {server.start()};
        opened.push(() -> running[0].close());

        failOver(running[0].getJdbcUrl("postgres", "postgres"), () -> {
            running[0].close();
            running[0] = server.start();
        });
    }

    @Test
    void aFailoverOfMariaDbThatLosesNoRenewalEndsTheActors(@TempDir Path data) throws Throwable {
        MySqlServer server = new MySqlServer(Vendor.MARIADB, data, false);
        opened.push(server);

        failOver(server.jdbcUrl(server.createDatabase()), () -> server.restart(() -> {}));
    }

    private void failOver(String url, Executable restart) throws Throwable {
        Instance shop = start(url, "inlay.cluster.lease=5m");
        wallet(shop).deposit(100);
        Dump standby = Dump.of(database(shop)).only(CopiedDatabaseTests::isState);
        wallet(shop).save(60);
        standby.restoreInto(database(shop));
        assertThat(wallet(shop).savings()).isEqualTo(60);

        restart.execute();

        despiteFailures(() -> assertThat(wallet(shop).savings()).isZero());
    }
}
