package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.inlay.controlplane.scheduler.admin.AdministrationServer;
import dev.inlay.controlplane.scheduler.store.BlockingJobTable;
import dev.inlay.controlplane.scheduler.store.JdbcJobStore;
import dev.inlay.controlplane.scheduler.store.TestDatabase;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.SearchTags;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.testkit.process.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/**
 * The tables of a release's scheduler that crashed, and their export: {@code report} waits for a retry, {@code farewell} is claimed
 * by that scheduler, and the reminder {@code expire} is parked until its actor type has a host.
 */
@SuppressWarnings("NullAway.Init")
class StoredSchedulerTests {

    private static final Path FIXTURES = Path.of("../tests/formats/fixtures");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Instant CREATED = Instant.parse("2026-11-02T08:00:00.123Z");
    private static final String SHOP = "app||sales||shop||";
    private static final QueueTarget CARTS = new QueueTarget.ActorType("sales", "Cart");
    private static final String OF_SHOP =
            " metadata { app_id: 'shop' namespace: 'sales' target { job {} } concurrency_key: 'reports' }";

    private static final Any REPORT_DATA = Any.newBuilder()
            .setTypeUrl("type.example.com/shop.Report")
            .setValue(ByteString.copyFrom(new byte[] {0, -1, 't', 'e', 'a'}))
            .build();
    private static final Any EXPIRE_DATA =
            Any.newBuilder().setValue(ByteString.copyFromUtf8("\"cart\"")).build();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "sqlite, 4389618579959159736, 5757851109432491090",
        "postgresql, 431194606613198560, -7622561673543734700"
    })
    void aSchedulerContinuesEachJobOfTheRelease(String database, long run, long generation) throws Exception {
        try (JdbcJobStore store = new JdbcJobStore(load(database), new Properties())) {
            await(store.join("scheduler-1", "scheduler-1.example:50006"));
            Replica crashed = new Replica("scheduler-0", run, "scheduler-0.example:50006", 0);
            assertThat(await(store.renew())).contains(crashed);

            Instant retry = CREATED.plusMillis(95_500);
            assertThat(await(store.claimDue(retry.minusMillis(1), 10)))
                    .isEqualTo(new JobStore.Claimed(List.of(), retry));
            Trigger report = only(await(store.claimDue(retry, 10)).triggers());
            assertReport(report);
            assertThat(report.generation()).isEqualTo(generation);

            assertThat(await(store.parkedTargets())).containsExactly(CARTS);
            Trigger expire = only(await(store.claimParked(CARTS, 10)));
            assertExpire(expire);

            store.expel(crashed).then(store.renew()).block(LIMIT);
            Trigger farewell = only(await(store.claimDue(retry, 10)).triggers());
            assertFarewell(farewell);

            assertThat(await(store.load(List.of(report, expire, farewell))))
                    .containsExactly(
                            Optional.of(REPORT_DATA), Optional.of(EXPIRE_DATA), Optional.of(Any.getDefaultInstance()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "after-89d4ba38, 2026-11-02T08:51:09.077Z, 2026-11-02T08:00:01.250Z, 856506d9-80af-41fb-9257-a107cb98697f, 8b6fdc8cb97f4687",
        "29c4e4d7, 2026-11-02T08:55:53.080Z, 2026-11-02T08:00:00Z, 3873efdc-3d68-4033-9e53-2d739c19edbe, 0e2f7d6cd14e5034"
    })
    void theQueuesOfMethodsAndTheDocumentsOpen(String release, Instant retry, String paused, String pauses, String run)
            throws Exception {
        String url = empty("sqlite");
        execute(url, Files.readString(FIXTURES.resolve(release + "/scheduler-tasks-sqlite.sql")));
        String shop = "app||default||shop||";
        QueueTarget durable = QueueTarget.parse(shop + "#Mailer.print");
        QueueTarget named = QueueTarget.parse(shop + "#overdue-*#");
        try (JdbcJobStore store = new JdbcJobStore(url, new Properties())) {
            await(store.join("scheduler-1", "scheduler-1.example:50006"));

            assertThat(await(store.parkedTargets())).containsExactlyInAnyOrder(durable, named);
            Trigger print = only(await(store.claimParked(durable, 10)));
            Trigger overdue = only(await(store.claimParked(named, 10)));
            assertThat(await(store.claimDue(retry.minusMillis(1), 10)))
                    .isEqualTo(new JobStore.Claimed(List.of(), retry));
            Trigger send = only(await(store.claimDue(retry, 10)).triggers());
            assertThat(send.progress())
                    .isEqualTo(new Progress(
                            Instant.parse("2026-11-02T08:00:00Z"), Instant.parse("2026-11-02T07:59:59.500Z"), 0, 1));
            List<Trigger> all = List.of(print, overdue, send);
            assertThat(all)
                    .map(trigger -> trigger.job().getName())
                    .containsExactly(
                            "inlay.task:Mailer.print:key.page-3", "overdue-1", "inlay.task:Mailer.send:key.user-7");
            String context = "inlay.dev/context;{\"mdc.tenant\":\"north\"}";
            assertThat(await(store.load(all)))
                    .containsExactly(
                            data(context, "[3]"),
                            data("", "\"invoice-1\""),
                            data(context, "[7,{\"subject\":\"Welcome\",\"copies\":2}]"));

            DocumentStore documents = store.documents();
            assertThat(await(documents.get(SchedulerDocuments.PAUSED + shop + "Mailer.send")))
                    .isEqualTo(paused);
            assertThat(await(documents.get(SchedulerDocuments.PAUSES_VERSION))).isEqualTo(pauses);
            String rate = SchedulerDocuments.RATE + shop + "Mailer.send";
            assertThat(await(documents.get(rate)))
                    .isEqualTo("{\"last\":\"2026-11-02T08:00:00Z\",\"reservedFor\":null}");
            documents.expire(Instant.parse("2026-11-02T09:10:01Z")).block(LIMIT);
            assertThat(documents.get(rate).block(LIMIT)).isNull();
            assertThat(await(documents.get(SchedulerDocuments.RUNS + shop + "Mailer.send/failed/ffffffffffffffff")))
                    .contains(run, "rendering", "connection refused");
        }
    }

    @Test
    void theTasksOfEachConcurrencyKeyWaitInTheOrderOfTheirDueTimes() throws Exception {
        QueueTarget.Method bake = new QueueTarget.Application("default", "shop").taskMethod("Oven.bake");
        String hashed = TaskNames.concurrencyKey("Café #1");
        try (JdbcJobStore store = loadQueues()) {
            assertThat(await(store.parkedTargets())).containsExactly(bake.withAnyKey());
            assertThat(await(store.parkedKeys(bake, "", 10))).containsExactly("north", hashed);
            assertThat(await(store.backlog(bake, 10)))
                    .isEqualTo(new JobStore.Backlog(3, Instant.parse("2026-11-02T08:00:01Z")));

            Trigger rye = only(await(store.claimParked(bake.withKey("north"), 1)));
            Trigger bun = only(await(store.claimParked(bake.withKey("north"), 10)));
            Trigger tart = only(await(store.claimParked(bake.withKey(hashed), 10)));
            List<Trigger> all = List.of(rye, bun, tart);
            assertThat(all).map(Trigger::concurrencyKey).containsExactly("north", "north", hashed);
            assertThat(await(store.load(all)))
                    .containsExactly(task("rye", "north"), task("bun", "north"), task("tart", hashed));
        }
    }

    @Test
    void aFailedTaskInTheQueueOfItsMethodIsListedAndRetriedWithItsConcurrencyKey() throws Exception {
        String shop = JobKeys.failedOf("default", "shop");
        Instant now = Instant.parse("2026-11-02T08:30:00Z");
        try (JdbcJobStore store = loadQueues()) {
            assertThat(await(store.failedTriggers().queues(shop, now)))
                    .containsExactly("failures:default||shop||Oven.glaze");
            List<FailedTrigger> listed =
                    await(store.failedTriggers().list(shop, 10, now)).triggers();
            assertThat(listed).hasSize(1);
            FailedTrigger failed = listed.get(0);
            assertThat(failed.id()).startsWith(SearchTags.of("cake"));
            assertThat(failed.key().name()).isEqualTo("inlay.task:Oven.glaze:key.cake");
            assertThat(failed.due()).isEqualTo("2026-11-02T08:00:04Z");
            assertThat(failed.failed()).isEqualTo("2026-11-02T08:00:05Z");
            assertThat(failed.attempts()).isOne();
            assertThat(failed.reason()).isEqualTo("IllegalStateException: no sugar");

            assertThat(await(store.failedTriggers().retry(shop, failed.id(), now)))
                    .isOne();

            Trigger cake = only(await(store.claimDue(now, 10)).triggers());
            assertThat(cake.concurrencyKey()).isEqualTo("north");
            assertThat(await(store.load(List.of(cake)))).containsExactly(task("cake", "north"));
        }
    }

    private JdbcJobStore loadQueues() throws IOException, SQLException {
        String url = empty("sqlite");
        execute(url, Files.readString(FIXTURES.resolve("after-29c4e4d7/scheduler-queues-sqlite.sql")));
        JdbcJobStore store = new JdbcJobStore(url, new Properties());
        await(store.join("scheduler-1", "scheduler-1.example:50006"));
        return store;
    }

    private static Optional<Any> task(String argument, String concurrencyKey) {
        return data(
                "inlay.dev/context;{\"inlay.concurrency\":\"" + concurrencyKey + "\",\"mdc.tenant\":\"north\"}",
                "[\"" + argument + "\"]");
    }

    private static Optional<Any> data(String type, String json) {
        return Optional.of(Any.newBuilder()
                .setTypeUrl(type)
                .setValue(ByteString.copyFromUtf8(json))
                .build());
    }

    @Test
    void anExportIsImportedWhole() throws Exception {
        String url = empty("sqlite");
        int port = FreePorts.find();
        AdministrationServer server = new AdministrationServer(port, url, new Properties());
        server.start();
        try (InputStream export = export();
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String header = "inlay scheduler export 1\n";
            assertThat(export.readNBytes(header.length()))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo(header);
            DataOutputStream request = new DataOutputStream(socket.getOutputStream());
            for (String text : List.of("inlay-jobs/1", "import", "default")) {
                request.writeUTF(text);
            }
            request.writeInt(0);
            export.transferTo(request);
            DataInputStream response = new DataInputStream(socket.getInputStream());
            assertThat(response.readUTF()).isEqualTo("done");
            assertThat(response.readLong()).isEqualTo(3);
        } finally {
            server.stop();
        }

        try (BlockingJobTable table = new BlockingJobTable(url, new Properties())) {
            BlockingJobTable.Entry report = table.get(SHOP + "report").orElseThrow();
            BlockingJobTable.Entry expire = table.get(CARTS + "42||expire").orElseThrow();
            BlockingJobTable.Entry farewell = table.get(SHOP + "farewell").orElseThrow();
            assertReport(report.trigger());
            assertExpire(expire.trigger());
            assertFarewell(farewell.trigger());
            assertThat(List.of(report, expire, farewell))
                    .extracting(BlockingJobTable.Entry::data)
                    .containsExactly(REPORT_DATA, EXPIRE_DATA, null);
        }
    }

    /** Also by calls that do not wait for the scheduler to join, as the deletion of a namespace's jobs. */
    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void newerTablesAreRefusedAndStayAsTheyAre(String database) throws Exception {
        String url = load(database);
        execute(url, "insert into inlay_scheduler_version values (99)");
        String[] message = {database.equals("sqlite") ? url : "inlay_jobs", "format version 99", "up to 1", "cure:"};

        try (JdbcJobStore store = new JdbcJobStore(url, new Properties())) {
            for (Mono<?> call : List.of(
                    store.join("scheduler-1", "host:1"),
                    store.deleteAll(SHOP),
                    store.delete(SHOP + "report"),
                    store.get(SHOP + "report"))) {
                assertThatThrownBy(() -> call.block(LIMIT))
                        .isInstanceOf(StoreException.class)
                        .hasMessageContainingAll(message);
            }
        }
        assertThatThrownBy(() -> new BlockingJobTable(url, new Properties())).hasMessageContainingAll(message);

        assertThat(number(url, "select count(*) from inlay_jobs")).isEqualTo(3);
        assertThat(number(url, "select count(*) from inlay_scheduler_replicas")).isEqualTo(1);
    }

    /** The release accepts no other, so this is what a rollback needs. */
    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void newTablesHaveVersion1(String database) throws Exception {
        String url = empty(database);

        new BlockingJobTable(url, new Properties()).close();

        assertThat(number(url, "select max(version) from inlay_scheduler_version"))
                .isEqualTo(1);
    }

    private static void assertReport(Trigger trigger) throws IOException {
        assertJob(
                trigger,
                SHOP,
                "report",
                new Progress(CREATED, CREATED.plusSeconds(5), 2, 1),
                "name: 'report'" + OF_SHOP + " job { schedule: '@every 2s' repeats: 24 due_time: '1s' ttl: '720h'"
                        + " failure_policy { constant { interval { seconds: 90 nanos: 500000000 } max_retries: 7 } } }");
    }

    private static void assertFarewell(Trigger trigger) throws IOException {
        assertJob(
                trigger,
                SHOP,
                "farewell",
                new Progress(CREATED, CREATED.plusSeconds(2), 0, 0),
                "name: 'farewell'" + OF_SHOP + " job { due_time: '2s' failure_policy { drop {} } }");
    }

    private static void assertExpire(Trigger trigger) throws IOException {
        assertJob(
                trigger,
                CARTS.text(),
                "42||expire",
                new Progress(CREATED, CREATED.plusSeconds(3), 0, 0),
                "name: 'expire' metadata { app_id: 'carts' namespace: 'sales' target { actor { id: '42' type: 'Cart' } } }"
                        + " job { schedule: '@every 2h' due_time: '3s'"
                        + " failure_policy { constant { interval { seconds: 1 } max_retries: 3 } } }");
    }

    private static void assertJob(Trigger trigger, String target, String name, Progress progress, String definition)
            throws IOException {
        assertThat(trigger)
                .isEqualTo(new Trigger(
                        target + name,
                        trigger.generation(),
                        QueueTarget.parse(target),
                        progress,
                        TextFormat.parse(definition, NamedJob.class),
                        trigger.dataBytes()));
    }

    @Test
    void aFailedTriggerOpensWithAllItsFields() throws Exception {
        String url = load("sqlite");
        execute(url, Files.readString(FIXTURES.resolve("after-9b05492e/scheduler-failed-trigger-sqlite.sql")));
        Instant failed = Instant.parse("2026-12-26T02:49:50.458524Z");

        try (JdbcJobStore store = new JdbcJobStore(url, new Properties())) {
            assertThat(store.failedTriggers()
                            .list(JobKeys.failedOf("default", "shop"), 10, failed)
                            .block())
                    .isEqualTo(new FailedTriggers.Page(
                            1,
                            List.of(new FailedTrigger(
                                    "83a0321928eaa99a",
                                    new JobKey(JobTarget.actor("T", "42"), "bad"),
                                    Instant.parse("2020-01-01T00:00:00Z"),
                                    failed,
                                    2,
                                    "error invoke actor method: rpc error: code = Internal desc = error invoke actor method:"
                                            + " error from actor service: (500) \"out of paper\"",
                                    9,
                                    new JobData(
                                            "type.googleapis.com/google.protobuf.BytesValue",
                                            "\n\007{\"a\":1}".getBytes(StandardCharsets.UTF_8))))));
        }
    }

    private static InputStream export() throws IOException {
        String text = Files.readString(FIXTURES.resolve("after-9b05492e/scheduler-export.base64"));
        return new GZIPInputStream(
                new ByteArrayInputStream(Base64.getMimeDecoder().decode(text.replaceAll("#.*", ""))));
    }

    private String empty(String database) throws IOException, SQLException {
        return database.equals("sqlite") ? "jdbc:sqlite:" + folder.resolve("jobs.db") : TestDatabase.create();
    }

    private String load(String database) throws IOException, SQLException {
        String url = empty(database);
        execute(url, Files.readString(FIXTURES.resolve("9b05492e/scheduler-" + database + ".sql")));
        return url;
    }

    private static void execute(String url, String statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(statements);
        }
    }

    private static long number(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static Trigger only(List<Trigger> triggers) {
        assertThat(triggers).hasSize(1);
        return triggers.get(0);
    }

    private static <T> T await(Mono<T> result) {
        return Objects.requireNonNull(result.block(LIMIT));
    }
}
