package dev.inlay.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.host.HostNames;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.scale.LargeApplication.Mails;
import dev.inlay.scale.LargeApplication.Order;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.WorkflowClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Flux;

/** The pages of an application with a million jobs and a million workflows in PostgreSQL. */
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
class LargeTablesTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String TOKEN = "0123456789abcdef";
    private static final int MILLION = 1_000_000;

    /** For one statement. */
    private static final int MAX_BLOCKS = 1_000;

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static EmbeddedPostgres server;
    private static JdbcTemplate sql;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void startAndFill(@TempDir Path home) throws Exception {
        server = EmbeddedPostgres.builder()
                .setServerConfig("shared_preload_libraries", "pg_stat_statements")
                .start();
        JdbcTemplate administrator = new JdbcTemplate(server.getPostgresDatabase());
        // As in most installations, the index of the state cannot find a prefix.
        administrator.execute("create database large template template0 encoding 'UTF8' locale 'C.UTF-8'");
        sql = new JdbcTemplate(server.getDatabase("postgres", "large"));
        sql.execute("create extension pg_stat_statements");
        application = SpringApplication.run(
                LargeApplication.class,
                "--spring.application.name=shop",
                "--server.port=0",
                "--HOME=" + home,
                "--spring.datasource.url=" + server.getJdbcUrl("postgres", "large"),
                "--inlay.isolated=false",
                "--inlay.cluster.store=postgresql",
                "--inlay.workflows.queues.orders.concurrency=1",
                "--inlay.dashboard.enabled=true",
                "--inlay.dashboard.token=" + TOKEN);
        addJobs();
        addWorkflows();
        sql.execute("analyze");
    }

    /** Half of them are due in a day, and half are the backlog of a paused method. */
    private static void addJobs() {
        BlockingJobClient jobs = application.getBean(JobClient.class).blocking();
        jobs.schedule("remind-0000000", JobOptions.after(Duration.ofDays(1)));
        jobs.pause("send");
        String task = jobs.enqueue(Mails.class, Mails::send);
        await().atMost(LIMIT)
                .until(() ->
                        count("inlay_cluster_jobs where queue like '%send%' and job_key like '%" + task + "'") == 1);
        for (String name : List.of("remind-0000000", task)) {
            sql.update("""
                    insert into inlay_cluster_jobs (job_key, generation, queue, due_at, tick_at, created_at, triggered, failures, definition, data)
                    select replace(job_key, old, new), generation, queue, due_at + copy, tick_at, created_at, triggered, failures,
                      overlay(definition placing new::bytea from position(old::bytea in definition)), data
                    from (select *, right(job_key, 7) as old from inlay_cluster_jobs where job_key like '%' || ? offset 0) job,
                      (select copy, lpad(copy::text, 7, '0') as new from generate_series(1, ?) copy) copies""", name, MILLION / 2);
        }
    }

    /** Each copy has its row in the index, a tag, and one of its keys in the state. */
    private static void addWorkflows() {
        WorkflowClient workflows = application.getBean(WorkflowClient.class);
        for (String id : List.of("first", "second", "third")) {
            workflows.blocking().start(Order.class, id, Order::run);
        }
        await().atMost(LIMIT).until(() -> count("inlay_state_workflows") == 3);
        sql.update("""
                insert into inlay_state_workflows (app, instance_id, revision, name, version, status, created_at, updated_at, tags)
                select app, 'order-' || copy, revision, name, version, case when copy % 1000 = 0 then 'FAILED' else 'COMPLETED' end,
                  created_at - 1000001 + copy, updated_at, '{"shop":"east"}'
                from (select * from inlay_state_workflows where instance_id = 'first' offset 0) workflow, generate_series(1, ?) copy""", MILLION);
        sql.update(
                "insert into inlay_state_workflow_tags select app, 'shop=east', created_at, instance_id from inlay_state_workflows"
                        + " where instance_id like 'order-%'");
        sql.update("""
                insert into inlay_state (key, value, etag)
                select replace(key, 'first', 'order-' || copy), '', etag
                from (select * from inlay_state where key like '%||first||%' limit 1) workflow, generate_series(1, ?) copy""", MILLION);
    }

    private static long count(String rows) {
        return sql.queryForObject("select count(*) from " + rows, Long.class);
    }

    @AfterAll
    static void stop() throws Exception {
        try (EmbeddedPostgres last = server) {
            if (application != null) {
                application.close();
            }
        }
    }

    /** Asserts that no statement reads much meanwhile. */
    private static String get(String path) throws Exception {
        String port = application.getEnvironment().getProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/inlay" + path))
                .header("Authorization", "Bearer " + TOKEN)
                .timeout(LIMIT)
                .build();
        sql.execute("select pg_stat_statements_reset()");

        String page = CLIENT.send(request, BodyHandlers.ofString()).body();

        // A statement that is still running, or was cancelled, has no statistics.
        assertThat(page).doesNotContain("has not answered", "This page failed");
        assertThat(sql.queryForList(
                        "select query, calls, rows, shared_blks_hit + shared_blks_read as blocks from pg_stat_statements"
                                + " where shared_blks_hit + shared_blks_read > calls * ? or calls > 1000",
                        MAX_BLOCKS))
                .as(path)
                .isEmpty();
        return page;
    }

    @Test
    void theTablesAreLarge() {
        assertThat(List.of("inlay_cluster_jobs", "inlay_state_workflows", "inlay_state_workflow_tags", "inlay_state"))
                .allSatisfy(table -> assertThat(count(table)).as(table).isGreaterThanOrEqualTo(MILLION));
    }

    static Stream<String> allPages() {
        // Only the paths are read, so the sources of the pages are not needed.
        return Dashboard.embedded(null, null, TimeSource.system()).pagePaths().stream()
                .map(path -> path.replace("{id}", path.startsWith("/components") ? "statestore" : "shop"));
    }

    @ParameterizedTest
    @MethodSource("allPages")
    void noPageScansATable(String path) throws Exception {
        assertThat(get(path)).contains("<h1");
    }

    @ParameterizedTest
    @CsvSource({
        "/jobs?view=methods, send",
        "/jobs?view=recurring, nightly",
        "/jobs?view=waiting, remind-0000001",
        "/jobs?view=waiting&text=remind-04, remind-0400000",
        "/jobs?view=waiting&text=send, send:",
        "/jobs?view=waiting&text=none, No waiting job",
        "/jobs?view=scheduled, remind-0000001",
        "/jobs?view=due, paused",
        "/jobs?view=retrying, but later ones may",
        "/jobs?view=succeeded, No succeeded job",
        "/jobs?view=all&text=remind-0400000, scheduled",
        "/jobs?view=all&text=order-4711, No job or task",
        "/jobs?view=running, No running job was found.",
        "/jobs?view=failed, No failed job",
        "/jobs?view=retrying, covers only the 10,000",
        "/job?name=send, paused",
        "/job?name=send&concurrencyKey=ann, Backlog by concurrency key",
        "/job?name=remind-0400000, scheduled",
        "/job?name=none, The history has none",
        "/workflows?name=Order, order-1000000",
        "/workflows?status=FAILED, order-999000",
        "/workflows?status=RUNNING, first",
        "/workflows?name=Order&status=RUNNING, first",
        "/workflows?name=None, No workflow",
        "/workflows?tags=shop%3Deast, order-1000000",
        "/workflows?tags=shop%3Deast&name=Order&status=COMPLETED, order-999999",
        "/workflows?tags=shop%3Dwest%2Cshop%3Deast, No workflow",
        "/workflows?tags=shop%3Dwest, No workflow",
        "/workflows?until=2000-01-01T00:00, No workflow",
        "/workflow?app=shop&id=first, Order",
        "/state?key=order, This key has no value",
        "/actors?actor=7, Reminders"
    })
    void noListOrSearchScansATable(String path, String text) throws Exception {
        assertThat(get(path)).contains(text);
    }

    @Test
    void theOverviewFindsTheProblemsWithoutAScan() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("/overview"))
                        .contains("at least 100 failed workflows", "sought only among the 10,000 that are due first")
                        .containsOnlyOnce("<p class=\"reason\""));
    }

    @Test
    void theGaugesHaveTheBacklogs() {
        MeterRegistry meters = application.getBean(MeterRegistry.class);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(Stream.of("workflow.backlog", "pubsub.backlog", "cluster.warnings")
                                .map(name -> meters.get("inlay." + name).gauge().value()))
                        .containsExactly(2.0, 0.0, 0.0));
    }

    /** It comes last, because counting its dead letters reads them. */
    @Test
    @org.junit.jupiter.api.Order(Integer.MAX_VALUE)
    void aFloodOfUnreadableEventsIsKeptAndHasAGauge() {
        PublishClient events = application.getBean(PublishClient.class);
        int flood = 10_300;

        Flux.range(0, flood)
                .flatMap(any -> events.publish("pubsub", "amounts", "no number"), 64)
                .blockLast(LIMIT);

        await().atMost(LIMIT.multipliedBy(3))
                .until(() -> application
                                .getBean(MeterRegistry.class)
                                .get("inlay.pubsub.dead.letters.kept")
                                .gauge()
                                .value()
                        == flood);
    }

    @Test
    void aReminderShowsWhenItIsDue() throws Exception {
        RawActorClient actors = application.getBean(InlayRuntime.class).client(RawActorClient.class);
        actors.createReminder(
                        new JobSpec(
                                new JobKey(new JobTarget.Actor("Cart", "8"), "expire"),
                                null,
                                "24h",
                                null,
                                null,
                                JobData.NONE,
                                null),
                        true)
                .block(LIMIT);

        assertThat(get("/actors?actor=8")).containsPattern("(?s)expire.*<time");
    }

    @Test
    void aMemberHasTheNameThatItsRunsHave() throws Exception {
        assertThat(get("/applications/shop"))
                .contains(HostNames.current() + ":" + ProcessHandle.current().pid());
    }
}
