package dev.inlay.scale.tasks;

import static dev.inlay.job.TaskState.DUE;
import static dev.inlay.job.TaskState.FAILED;
import static dev.inlay.job.TaskState.RETRYING;
import static dev.inlay.job.TaskState.SCHEDULED;
import static dev.inlay.job.TaskState.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.HistoryLimits;
import dev.inlay.internal.job.control.RunReport;
import dev.inlay.internal.job.control.TaskText;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobRun;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskPage;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/** The searches of an application with a million tasks in PostgreSQL, of which 400,000 are due for 100,000 concurrency keys. */
@Tag("slow")
class LargeTaskSearchTests {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** For one statement. The table has about 60,000. */
    private static final int MAX_BLOCKS = 3_000;

    private static final String COLUMNS =
            "job_key, generation, queue, due_at, tick_at, created_at, triggered, failures, definition, data";

    private static EmbeddedPostgres server;
    private static JdbcTemplate sql;
    private static ConfigurableApplicationContext application;
    private static BlockingJobClient jobs;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    public static class Shop {

        @Durable(value = "mail", attempts = 1, keepArguments = true)
        public void mail(boolean works) {
            if (!works) {
                throw new IllegalStateException("no mail server");
            }
        }

        @Durable(value = "pay", backoff = "1h")
        public void pay() {
            throw new IllegalStateException("the bank is closed");
        }

        @Durable("print")
        public void print() {}
    }

    @BeforeAll
    static void startAndFill(@TempDir Path home) throws Exception {
        server = EmbeddedPostgres.builder()
                .setServerConfig("shared_preload_libraries", "pg_stat_statements")
                .start();
        sql = new JdbcTemplate(server.getPostgresDatabase());
        sql.execute("create extension pg_stat_statements");
        application = SpringApplication.run(
                Shop.class,
                "--spring.application.name=shop",
                "--spring.main.web-application-type=none",
                "--HOME=" + home,
                "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"),
                "--inlay.isolated=false",
                "--inlay.cluster.store=postgresql");
        jobs = application.getBean(JobClient.class).blocking();
        List<String> warnings = warningsOf("dev.inlay.internal");
        jobs.pause("print");
        addWanted();
        addOthers();
        addSuccesses();
        // As autovacuum would. Until then, a count reads a block of the table for each of its 10,000 tasks.
        sql.execute("vacuum analyze");
        assertTableIsLarge();
        // It counts all failed triggers, and does so again only after an hour.
        await().atMost(LIMIT)
                .until(() ->
                        warnings.stream().anyMatch(line -> line.contains("'mail' of shop has 200004 failed triggers")));
    }

    private static List<String> warningsOf(String logger) {
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        appender.start();
        ((Logger) LoggerFactory.getLogger(logger)).addAppender(appender);
        return lines;
    }

    /** Each is the last in the order of its list. */
    private static void addWanted() {
        for (TaskOptions due : List.of(TaskOptions.now(), TaskOptions.after(Duration.ofDays(30)))) {
            for (TaskOptions options : named(due)) {
                jobs.enqueue(Shop.class, shop -> shop.mail(false), options);
            }
            await().atMost(LIMIT).until(() -> count(FAILED) == 3);
        }
        jobs.enqueue(
                Shop.class,
                shop -> shop.mail(true),
                TaskOptions.now().withKey("sent-1").withLabel("Sent for order 4700"));
        named(TaskOptions.now().withConcurrencyKey("zebra"))
                .forEach(options -> jobs.enqueue(Shop.class, Shop::print, options));
        named(TaskOptions.now()).forEach(options -> jobs.enqueue(Shop.class, Shop::pay, options));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(List.of(count(RETRYING), count(SUCCEEDED), count(DUE)))
                        .containsExactly(3L, 1L, 3L));
    }

    private static List<TaskOptions> named(TaskOptions due) {
        return List.of(
                due.withKey("order-4711"),
                due.withLabel("Mail for order 4712"),
                due.withKey("x").withLabel("Mail for order 4713"));
    }

    private static long count(TaskState state) {
        return jobs.count(TaskQuery.inState(state)).total();
    }

    private static void addOthers() {
        jobs.enqueue(Shop.class, shop -> shop.mail(false), TaskOptions.now().withKey("failed-0000000"));
        jobs.enqueue(
                Shop.class,
                shop -> shop.mail(true),
                TaskOptions.after(Duration.ofDays(1)).withKey("later-0000000"));
        jobs.enqueue(Shop.class, Shop::print, TaskOptions.now().withKey("together-0000000"));
        jobs.enqueue(
                Shop.class,
                Shop::print,
                TaskOptions.now().withKey("tenant-0000000").withConcurrencyKey("t00000"));
        await().atMost(LIMIT).until(() -> count(FAILED) == 4 && count(DUE) == 5);
        String renamed = "replace(job_key, '0000000', number)";
        copy("failed", 200_000, "left(job_key, -16) || left(md5(number), 16)", "queue", "due_at + copy");
        copy("later", 300_000, renamed, "queue", "due_at + copy");
        copy("together", 100_000, renamed, "queue", "due_at");
        copy("tenant", 400_000, renamed, "left(queue, -5) || right(number, 5)", "due_at + copy");
    }

    private static void copy(String key, int count, String newKey, String queue, String time) {
        sql.update("""
                insert into inlay_cluster_jobs (%s)
                select %s, generation, %s, %s, tick_at, created_at, triggered, failures,
                  overlay(definition placing number::bytea from position('0000000'::bytea in definition)), data
                from (select * from inlay_cluster_jobs where position(?::bytea in definition) > 0 offset 0) task,
                  (select copy, lpad(copy::text, 7, '0') as number from generate_series(1, ?) copy) copies""".formatted(COLUMNS, newKey, queue, time), key + "-0000000", count);
    }

    /** As another instance reports them. */
    private static void addSuccesses() {
        JobRegistry registry = application.getBean(InlayRuntime.class).client(JobRegistry.class);
        Instant start = Instant.now();
        for (int second = 0; second < 50; second++) {
            Instant time = start.plusSeconds(second);
            List<JobRun> runs = IntStream.range(second * 1000, second * 1000 + 1000)
                    .mapToObj(i -> new JobRun(
                            "run" + i,
                            TaskNames.of("mail", "done" + i + "-x"),
                            "mail",
                            JobRun.State.SUCCEEDED,
                            1,
                            time,
                            time,
                            Duration.ZERO,
                            "other",
                            null,
                            null,
                            List.of()))
                    .toList();
            Map<String, TaskText> texts = runs.stream()
                    .collect(Collectors.toMap(
                            JobRun::id, run -> new TaskText(TaskNames.keyOf(run.job()), null, "[true]")));
            registry.control(
                            ControlCall.REPORT, new RunReport("other", null, runs, texts, HistoryLimits.DEFAULT, false))
                    .block(LIMIT);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        try (EmbeddedPostgres last = server) {
            if (application != null) {
                application.close();
            }
        }
    }

    /** Asserts that no statement reads much meanwhile, and that all together read less than the table has. */
    private static <T> T withoutScan(Supplier<T> call) {
        sql.execute("select pg_stat_statements_reset()");

        T result = call.get();

        assertThat(sql.queryForList(
                        "select query, calls, rows, shared_blks_hit + shared_blks_read as blocks from pg_stat_statements"
                                + " where shared_blks_hit + shared_blks_read > calls * ? or calls > 500 or rows > 50000",
                        MAX_BLOCKS))
                .isEmpty();
        return result;
    }

    private static void assertTableIsLarge() {
        assertThat(sql.queryForObject("select count(*) from inlay_cluster_jobs", Long.class))
                .isGreaterThan(1_000_000);
        assertThat(sql.queryForObject("select count(distinct queue) from inlay_cluster_jobs", Long.class))
                .isGreaterThan(100_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-4711", "Mail for order 4712", "order 4712", "Mail for order 4713"})
    void aKeyOrALabelIsFoundInEachStateBehindAllOthers(String text) {
        assertThat(withoutScan(() -> jobs.search(TaskQuery.matching(text))).tasks())
                .extracting(TaskInfo::state)
                .containsExactly(RETRYING, FAILED, DUE, SCHEDULED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sent-1", "order 4700"})
    void aSuccessIsFoundBehindFiftyThousandOthers(String text) {
        assertThat(withoutScan(() -> jobs.search(TaskQuery.matching(text))).tasks())
                .extracting(TaskInfo::state, TaskInfo::arguments)
                .containsExactly(tuple(SUCCEEDED, "[true]"));
    }

    @ParameterizedTest
    @EnumSource(TaskState.class)
    void noListAndNoCountScansTheTable(TaskState state) {
        for (String method : List.of("", "mail", "pay", "print")) {
            TaskQuery query = TaskQuery.inState(state).withMethod(method).withLimit(100);
            TaskPage first = withoutScan(() -> jobs.search(query));
            withoutScan(() -> jobs.search(query.withPageToken(first.nextPageToken())));
            TaskCount count = withoutScan(() -> jobs.count(query));

            assertThat(count.total()).isGreaterThanOrEqualTo(first.tasks().size());
        }
    }

    /** The three retrying tasks are among the 10,000 that the count of the scheduled ones looks at. */
    @Test
    void aCountSaysWhereItHasStopped() {
        assertThat(withoutScan(() -> jobs.count(TaskQuery.all())))
                .isEqualTo(new TaskCount(40_000, Map.of("mail", 29_997L, "pay", 3L, "print", 10_000L), false));
    }
}
