package dev.inlay.spring.internal.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.InlayRuntime;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.outbox.InlayOutboxAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.outbox.TaskShops;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;

/** Jobs in transactions with the default settings and with others. The contexts have only the runtime and a database. */
public class JobDefaultsTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final JobOptions LATER = JobOptions.after(Duration.ofDays(1));
    private static final String NO_TABLES = "inlay.outbox.create-tables=false";

    @Lazy
    public record LazyUser(JobClient jobs) {}

    static class EarlyUser {

        EarlyUser(JobClient jobs, JdbcTransactionManager manager) {
            new TransactionTemplate(manager)
                    .executeWithoutResult(status -> jobs.blocking().schedule("early", LATER));
        }
    }

    @TempDir
    Path folder;

    private volatile boolean hasConnections = true;
    private final DataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1") {
                @Override
                public Connection getConnection() throws SQLException {
                    if (!hasConnections) {
                        throw new SQLTransientConnectionException("the pool is exhausted");
                    }
                    return super.getConnection();
                }
            };
    private final JdbcTemplate sql = new JdbcTemplate(database);
    private final JdbcTransactionManager manager = new JdbcTransactionManager(database);

    private ApplicationContextRunner application(String... properties) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        InlayAutoConfiguration.class,
                        InlayOutboxAutoConfiguration.class,
                        InlayJobTransactionAutoConfiguration.class))
                .withPropertyValues(
                        "spring.application.name=shop",
                        "HOME=" + folder,
                        "inlay.pubsub.embedded=false",
                        "inlay.outbox.poll-interval=5ms",
                        "inlay.state.path=" + folder.resolve(UUID.randomUUID() + ".db"))
                .withPropertyValues(properties);
    }

    private ApplicationContextRunner withJdbc(String... properties) {
        return application(properties)
                .withBean(DataSource.class, () -> database)
                .withBean(JdbcTransactionManager.class, () -> manager);
    }

    private static BlockingJobClient jobs(ApplicationContext context) {
        return context.getBean(JobClient.class).blocking();
    }

    /** Not through the bean, so that looking starts nothing. */
    private static List<String> names(ApplicationContext context) {
        return context.getBean(InlayRuntime.class).client(JobClient.class).blocking().list().stream()
                .map(ScheduledJob::name)
                .toList();
    }

    private static void awaitJobs(ApplicationContext context, String... names) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(names(context)).containsExactlyInAnyOrder(names));
    }

    private List<String> tables() {
        return sql.queryForList(
                "SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_NAME LIKE 'INLAY%'", String.class);
    }

    private void commit(Runnable work) {
        new TransactionTemplate(manager).executeWithoutResult(status -> work.run());
    }

    private void rollBack(Runnable work) {
        new TransactionTemplate(manager).executeWithoutResult(status -> {
            work.run();
            status.setRollbackOnly();
        });
    }

    private void assertImmediateWhereNoCommitIsAwaited(ApplicationContext context) {
        BlockingJobClient jobs = jobs(context);
        jobs.schedule("now-outside", LATER);
        rollBack(() -> context.getBean(JobClient.class).immediately().blocking().schedule("now-asked", LATER));
        TransactionTemplate reading = new TransactionTemplate(manager);
        reading.setReadOnly(true);
        reading.executeWithoutResult(status -> jobs.schedule("now-reading", LATER));
        commit(() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                jobs.schedule("now-committed", LATER);
            }

            /** Where Spring calls a {@code TransactionalEventListener}. */
            @Override
            public void afterCompletion(int status) {
                jobs.schedule("now-completed", LATER);
            }
        }));
        assertThat(names(context))
                .contains("now-outside", "now-asked", "now-reading", "now-committed", "now-completed");
        jobs.deleteAll("now-");
    }

    @Test
    void with_the_outbox_disabled_a_reactive_transaction_cannot_change_jobs() {
        ConnectionFactory connections = ConnectionFactories.get("r2dbc:h2:mem:///" + UUID.randomUUID());
        application("inlay.outbox.enabled=false")
                .withBean(ConnectionFactory.class, () -> connections)
                .run(context -> {
                    assertThatThrownBy(() -> TransactionalOperator.create(new R2dbcTransactionManager(connections))
                                    .transactional(
                                            context.getBean(JobClient.class).schedule("reactive", LATER))
                                    .block(LIMIT))
                            .hasMessageContainingAll("inlay.outbox.enabled=true", "JobClient.immediately()");
                    assertThat(names(context)).isEmpty();
                });
    }

    @Test
    void jobs_are_part_of_transactions_even_while_beans_are_created() {
        withJdbc().withBean(EarlyUser.class).run(context -> {
            assertImmediateWhereNoCommitIsAwaited(context);
            rollBack(() -> jobs(context).schedule("rolled back", LATER));
            commit(() -> {
                jobs(context).schedule("committed", LATER);
                assertThat(names(context)).doesNotContain("committed");
            });

            awaitJobs(context, "early", "committed");
        });
    }

    @Test
    void a_rollback_takes_back_both_a_new_job_and_a_deletion() {
        withJdbc().run(context -> {
            BlockingJobClient jobs = jobs(context);
            commit(() -> jobs.schedule("overdue-unpaid", LATER));
            rollBack(() -> jobs.delete("overdue-unpaid"));
            rollBack(() -> jobs.schedule("overdue-never-invoiced", LATER));
            commit(() -> jobs.schedule("overdue-control", LATER));

            awaitJobs(context, "overdue-unpaid", "overdue-control");
        });
    }

    @Test
    void jobs_are_scheduled_without_a_database() {
        application().run(context -> {
            jobs(context).schedule("any", LATER);

            assertThat(names(context)).containsExactly("any");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"inlay.outbox.enabled", "inlay.outbox.create-tables"})
    void a_change_that_cannot_wait_for_the_commit_is_refused_with_the_cure(String property) {
        withJdbc(property + "=false").run(context -> {
            jobs(context).schedule("kept", LATER);

            assertThatThrownBy(() -> commit(() -> jobs(context).schedule("refused", LATER)))
                    .hasMessageContaining(property + "=true");
            assertThatThrownBy(() -> commit(() -> jobs(context).delete("kept")))
                    .hasMessageContaining(property + "=true");
            assertImmediateWhereNoCommitIsAwaited(context);
            assertThat(names(context)).containsExactly("kept");
        });
    }

    @Test
    void the_statements_in_the_error_create_all_that_jobs_need() {
        withJdbc(NO_TABLES).run(context -> {
            String error = catchThrowable(() -> commit(() -> jobs(context).schedule("refused", LATER)))
                    .getMessage();
            sql.execute(error.substring(error.indexOf("CREATE TABLE")));
            commit(() -> jobs(context).schedule("stored", LATER));

            awaitJobs(context, "stored");
        });
    }

    @Test
    void a_change_outside_a_transaction_does_not_overtake_a_committed_change_of_its_job() {
        withJdbc().run(owner -> {
            BlockingJobClient jobs = jobs(owner);
            withJdbc().run(other -> {
                BlockingJobClient ofOther = jobs(other);
                commit(() -> {
                    deleteWithoutRelay(jobs, "blocker");
                    jobs.delete("rescheduled");
                    jobs.schedule("deleted", LATER);
                    jobs.schedule("old-1", LATER);
                });
                ofOther.schedule("rescheduled", LATER);
                ofOther.delete("deleted");
                jobs.schedule("unrelated", LATER);
                ofOther.deleteAll("old-");
                jobs.scheduleIfAbsent("old-2", LATER, null);
                assertThat(names(owner)).containsExactly("unrelated");
            });
            resumeRelay();

            awaitJobs(owner, "rescheduled", "unrelated", "old-2");
        });
    }

    @Test
    void a_change_after_the_commit_keeps_its_order_while_the_caller_holds_the_last_connection() {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(database);
        pool.setMaximumPoolSize(1);
        JdbcTransactionManager ofPool = new JdbcTransactionManager(pool);
        application()
                .withBean(DataSource.class, () -> pool)
                .withBean(JdbcTransactionManager.class, () -> ofPool)
                .run(context -> {
                    BlockingJobClient jobs = jobs(context);
                    new TransactionTemplate(ofPool).executeWithoutResult(status -> {
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void afterCommit() {
                                jobs.schedule("moved", LATER);
                            }
                        });
                        jobs.delete("moved");
                        jobs.schedule("after the deletion", LATER);
                    });

                    awaitJobs(context, "moved", "after the deletion");
                });
    }

    /** The relay holds back all later changes, until {@link #resumeRelay}. */
    private void deleteWithoutRelay(BlockingJobClient jobs, String name) {
        jobs.delete(name);
        sql.update("UPDATE inlay_outbox SET rejected = 1, data = X'00'");
    }

    private void resumeRelay() {
        sql.update("DELETE FROM inlay_outbox WHERE rejected = 1");
    }

    @Test
    void a_change_that_gets_no_connection_returns_and_is_stored_later_even_after_a_burst() {
        withJdbc().run(context -> {
            BlockingJobClient jobs = jobs(context);
            commit(() -> {
                deleteWithoutRelay(jobs, "blocker");
                IntStream.range(0, 1_100).forEach(i -> jobs.delete("job-" + i));
            });

            hasConnections = false;
            assertThat(jobs.scheduleIfAbsent("job-0", LATER, null)).isTrue();
            assertThat(names(context)).isEmpty();
            hasConnections = true;
            resumeRelay();

            awaitJobs(context, "job-0");
        });
    }

    /** Any wait for each change would exceed the limit many times. */
    @Test
    void callers_that_hold_a_connection_do_not_each_wait_for_an_exhausted_pool() {
        withJdbc().run(context -> {
            BlockingJobClient jobs = jobs(context);
            commit(() -> jobs.delete("moved"));

            hasConnections = false;
            assertTimeoutPreemptively(LIMIT, () -> {
                // As open-in-view does with its EntityManager. The thread ends with this block.
                TransactionSynchronizationManager.bindResource(this, "session");
                IntStream.range(0, 1_000).forEach(i -> jobs.delete("moved"));
                jobs.schedule("moved", LATER);
                jobs.schedule("unrelated", LATER);
            });
            assertThat(names(context)).containsExactly("unrelated");
            hasConnections = true;

            awaitJobs(context, "moved", "unrelated");
        });
    }

    @Test
    void a_reactive_chain_of_thousands_stays_in_its_jdbc_transaction_and_adds_one_synchronization() {
        withJdbc().run(context -> {
            JobClient jobs = context.getBean(JobClient.class);
            rollBack(() -> {
                int before =
                        TransactionSynchronizationManager.getSynchronizations().size();
                jobs.list()
                        .then(jobs.get("any"))
                        .thenMany(Flux.range(0, 2_000).concatMap(i -> jobs.scheduleIfAbsent("job-" + i, LATER, null)))
                        .blockLast(LIMIT);

                assertThat(sql.queryForList("SELECT id FROM inlay_outbox")).hasSize(2_000);
                assertThat(TransactionSynchronizationManager.getSynchronizations())
                        .hasSize(before + 1);
            });

            assertThat(names(context)).isEmpty();
        });
    }

    @Test
    void changes_that_are_left_in_the_outbox_are_applied_before_a_lazy_bean_uses_jobs() {
        withJdbc().run(crashing -> {
            assertThat(tables()).as("tables before the first use of jobs").isEmpty();
            BlockingJobClient jobs = jobs(crashing);
            commit(() -> {
                jobs.schedule("left", LATER);
                // Hides the row from this instance, as if it had crashed after the commit.
                sql.update("UPDATE inlay_outbox SET app = 'hidden'");
            });
        });
        assertThat(sql.update("UPDATE inlay_outbox SET app = 'shop'")).isOne();

        withJdbc().withBean(LazyUser.class).run(next -> awaitJobs(next, "left"));

        assertThat(sql.queryForList("SELECT id FROM inlay_outbox")).isEmpty();
    }

    @Test
    void a_task_is_stored_in_the_outbox_without_a_cluster() {
        withTasks().withBean(EarlyUser.class).run(context -> {
            assertThat(tables()).contains("INLAY_OUTBOX");
            rollBack(() -> {
                enqueue(context);
                assertThat(sql.queryForList("SELECT pubsub || message_key FROM inlay_outbox", String.class))
                        .contains("inlay:tasks");
            });
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"inlay.outbox.enabled", "inlay.outbox.create-tables"})
    void a_task_that_cannot_wait_for_the_commit_is_refused_with_the_cure(String property) {
        withTasks(property + "=false")
                .run(context -> assertThatThrownBy(() -> commit(() -> enqueue(context)))
                        .hasMessageContaining(property + "=true"));
    }

    private static void enqueue(ApplicationContext context) {
        jobs(context).enqueue(TaskShops.Mails.class, mails -> mails.send("any"));
    }

    private ApplicationContextRunner withTasks(String... properties) {
        return withJdbc(properties)
                .withConfiguration(AutoConfigurations.of(InlayMethodAutoConfiguration.class))
                .withBean(TaskShops.Mails.class);
    }

    @Test
    void a_replica_with_its_own_state_file_notices_the_other_one_in_the_outbox() {
        withJdbc()
                .run(first -> withJdbc().run(second -> {
                    jobs(first).schedule("report", LATER);
                    jobs(second).schedule("report", LATER);

                    await().atMost(LIMIT)
                            .untilAsserted(() -> assertThat(ManagedRuntime.of(second.getBean(InlayRuntime.class))
                                            .secondInstanceWarning())
                                    .contains("uses the same database", "inlay.cluster.store"));
                }));
    }

    @Test
    void a_job_keeps_the_context_of_its_caller_although_the_outbox_is_asked_first() {
        withJdbc().run(context -> {
            InlayRuntime runtime = context.getBean(InlayRuntime.class);
            runtime.client(JobRegistry.class)
                    .setContext(
                            caller -> Map.of("thread", Thread.currentThread().getName()));
            commit(() -> jobs(context).schedule("committed", LATER));
            jobs(context).schedule("replacing", LATER);
            jobs(context).scheduleIfAbsent("absent", LATER, null);

            awaitJobs(context, "committed", "replacing", "absent");
            assertThat(runtime.client(LazyWorkflows.class)
                            .context()
                            .scheduler()
                            .list(JobTarget.APPLICATION)
                            .collectList()
                            .block(LIMIT))
                    .extracting(job -> job.data().type())
                    .allMatch(
                            type -> type.contains("\"" + Thread.currentThread().getName() + "\""));
        });
    }
}
