package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.error.InlayException;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.outbox.Applications;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Jobs as part of database transactions. */
class JobOutboxTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final JobOptions LATER = JobOptions.after(Duration.ofDays(1));

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @TempDir
    Path folder;

    private final String database = UUID.randomUUID().toString();
    private ConfigurableApplicationContext shop;

    @AfterEach
    void stop() {
        shop.close();
    }

    /** Not isolated, because jobs would not go through the table then. */
    private void start(Stream<String> properties) {
        Stream<String> common = Stream.of(
                "--spring.application.name=shop",
                "--spring.main.banner-mode=off",
                "--spring.main.lazy-initialization=true",
                "--inlay.isolated=false",
                "--HOME=" + folder,
                "--inlay.pubsub.embedded=false",
                "--inlay.state.path=" + folder.resolve("state.db"));
        shop = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run(Stream.concat(common, properties).toArray(String[]::new));
    }

    private void startJdbc(String... properties) {
        String url = "--spring.datasource.url=jdbc:h2:mem:" + database + ";DB_CLOSE_DELAY=-1";
        start(Stream.concat(Stream.of(Applications.WITHOUT_R2DBC, url), Stream.of(properties)));
    }

    private void commit(JobClient jobs, Consumer<BlockingJobClient> changes) {
        shop.getBean(TransactionTemplate.class).executeWithoutResult(status -> changes.accept(jobs.blocking()));
    }

    private void rollBack(JobClient jobs, Consumer<BlockingJobClient> changes) {
        shop.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            changes.accept(jobs.blocking());
            status.setRollbackOnly();
        });
    }

    /** Not the bean, so that looking starts no outbox. */
    private BlockingJobClient scheduler() {
        return shop.getBean(InlayRuntime.class).client(JobClient.class).blocking();
    }

    private List<String> names() {
        return scheduler().list().stream().map(ScheduledJob::name).toList();
    }

    private void awaitJobs(String... names) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(names()).containsExactlyInAnyOrder(names));
    }

    private List<Map<String, Object>> rows() {
        return shop.getBean(JdbcTemplate.class).queryForList("SELECT * FROM inlay_outbox ORDER BY id");
    }

    @Test
    void jobs_are_changed_in_order_if_and_only_if_the_transaction_is_committed() {
        startJdbc();
        JobClient client = shop.getBean(JobClient.class);
        client.blocking().schedule("kept", LATER, "first");
        client.blocking().schedule("deleted", LATER);
        assertThat(names()).containsExactlyInAnyOrder("kept", "deleted");

        rollBack(client, jobs -> {
            jobs.schedule("rolled back", LATER);
            jobs.delete("kept");
            jobs.deleteAll("");
            client.immediately().blocking().schedule("immediate", LATER);
        });
        commit(client, jobs -> {
            jobs.schedule("expire-1", LATER);
            jobs.deleteAll("expire-");
            assertThat(jobs.scheduleIfAbsent("kept", LATER, "second")).isFalse();
            assertThat(jobs.scheduleIfAbsent("expire-2", LATER, null)).isTrue();
            jobs.delete("deleted");
            assertThat(names()).containsExactlyInAnyOrder("kept", "deleted", "immediate");
        });

        awaitJobs("kept", "immediate", "expire-2");
        assertThat(Objects.requireNonNull(scheduler().get("kept")).data(String.class))
                .isEqualTo("first");
        await().atMost(LIMIT).until(() -> rows().isEmpty());
    }

    @Test
    void the_same_holds_for_a_reactive_transaction() {
        start(Stream.of("--spring.r2dbc.url=r2dbc:h2:mem:///" + database + "?options=DB_CLOSE_DELAY=-1"));
        JobClient jobs = shop.getBean(JobClient.class);
        TransactionalOperator transaction = shop.getBean(TransactionalOperator.class);
        jobs.blocking().schedule("kept", LATER);
        jobs.blocking().schedule("deleted", LATER);

        Mono<Void> failing = jobs.schedule("rolled back", LATER)
                .then(jobs.delete("kept"))
                .then(Mono.error(new IllegalStateException("the order is not possible")));
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> transaction.transactional(failing).block(LIMIT));
        transaction
                .transactional(jobs.schedule("committed", LATER).then(jobs.delete("deleted")))
                .block(LIMIT);

        awaitJobs("kept", "committed");
    }

    @Test
    void a_job_that_is_scheduled_after_the_commit_is_scheduled_at_once() {
        startJdbc("--spring.datasource.hikari.auto-commit=false");

        commit(
                shop.getBean(JobClient.class),
                jobs -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        jobs.schedule("late", LATER);
                    }
                }));

        assertThat(names()).containsExactly("late");
    }

    @Test
    void a_job_that_the_scheduler_would_refuse_is_an_error_of_the_call() {
        startJdbc();
        Map<String, Consumer<BlockingJobClient>> invalid = Map.of(
                "not a valid schedule", jobs -> jobs.schedule("a", JobOptions.cron("often")),
                "no slash", jobs -> jobs.schedule("a/b", LATER),
                "is empty", jobs -> jobs.delete(""),
                "at most 524288", jobs -> jobs.schedule("a", LATER, "x".repeat(600_000)));

        invalid.forEach((reason, change) -> assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> commit(shop.getBean(JobClient.class), change))
                .withMessageContaining(reason));
    }

    /** The first outbox gives all rows to brokers, as releases without jobs in it do. So it never applies what it has stored. */
    @Test
    void a_committed_job_outlasts_its_process_and_a_relay_that_does_not_know_jobs() {
        startJdbc();
        InlayRuntime runtime = shop.getBean(InlayRuntime.class);
        RawPublishClient broker = runtime.client(RawPublishClient.class);
        AtomicInteger attempts = new AtomicInteger();
        JobOptions options = JobOptions.every(Duration.ofHours(1))
                .startingAt(Instant.parse("2100-01-01T00:00:00Z"))
                .until(Instant.parse("2101-01-01T00:00:00Z"))
                .withRepeats(3)
                .withFailurePolicy(new FailurePolicy.Constant(Duration.ofSeconds(7), 5));
        Instant committed;
        try (JdbcDatabase source = new JdbcDatabase(shop.getBean(DataSource.class), false, true)) {
            Outbox earlier = new Outbox(
                    List.of(source),
                    new OutboxSettings("shop", "inlay_outbox", any -> true, Duration.ofMillis(50), any -> false),
                    runtime.client(EventPreparation.class),
                    broker,
                    event -> broker.publish(event).doOnError(error -> attempts.incrementAndGet()),
                    TimeSource.system());
            earlier.start().block(LIMIT);
            commit(runtime.client(JobChanges.class).client(earlier.ofJobs()), jobs -> {
                jobs.schedule("東京", options, List.of(1, 2));
                jobs.schedule("later", LATER.withFailurePolicy(new FailurePolicy.Drop()));
            });
            committed = Instant.now();
            List<Map<String, Object>> stored = rows();
            await().atMost(LIMIT).until(() -> attempts.get() >= 3);
            earlier.stop().block(LIMIT);
            assertThat(rows()).hasSize(2).usingRecursiveComparison().isEqualTo(stored);
        }
        assertThat(names()).isEmpty();
        shop.close();

        startJdbc();
        shop.getBean(JobClient.class);

        awaitJobs("東京", "later");
        ScheduledJob whole = Objects.requireNonNull(scheduler().get("東京"));
        assertThat(whole.options()).isEqualTo(options);
        assertThat(whole.data(int[].class)).containsExactly(1, 2);
        JobOptions later = Objects.requireNonNull(scheduler().get("later")).options();
        assertThat(later.failurePolicy()).isEqualTo(new FailurePolicy.Drop());
        assertThat(Instant.parse(later.dueTime())).isBetween(committed, committed.plus(Duration.ofDays(1)));
    }
}
