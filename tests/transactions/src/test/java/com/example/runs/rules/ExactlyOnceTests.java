package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.example.runs.Server;
import com.example.runs.bare.Bare;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobContext;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskOptions;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.hibernate.FlushMode;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Which methods complete their job in their own transaction. */
@ExtendWith(OutputCaptureExtension.class)
class ExactlyOnceTests {
    private static HikariDataSource pool;
    private static Instance app;

    @BeforeAll
    static void start(@TempDir Path home) {
        pool = Instance.pool(Postgres.newDatabase(), 6);
        app = Studio.start(Access.JDBC, pool, home);
    }

    @AfterAll
    static void stop() {
        app.close();
        pool.close();
    }

    private static Script failingAfterCommit() {
        return Script.of(Script.failingAfterCommit(app.notes()));
    }

    private static Script failingInRun(int failing, Exception failure) {
        return Script.of((id, run) -> {
            app.notes().add(id, run);
            if (run == failing) {
                throw failure;
            }
        });
    }

    @Test
    void anExceptionAfterTheCommitIsLoggedAndNotRetried(CapturedOutput log) {
        Script script = failingAfterCommit();
        String task = script.enqueue(app, Chores::transactional);

        eventually(() ->
                assertThat(app.jobs().runs(task, 9)).extracting(JobRun::state).containsExactly(JobRun.State.SUCCEEDED));
        assertThat(script.awaitEnd(app, task)).containsExactly(1);
        assertThat(log).contains(task + "' has failed after its transaction had committed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTaskAndTheDuplicateThatFollowsItCommitOnceEach(boolean isInItsTransaction) {
        JobClient client = app.bean(JobClient.class);
        Script script = Script.of((id, run) -> {
            app.notes().add(id, run);
            if (run == 1) {
                enqueueAgain(isInItsTransaction ? client : client.immediately(), id);
                Script.failAfterCommit();
            }
        });

        String task = enqueueAgain(client, script.id());

        eventually(() -> assertThat(script.runs()).hasValue(2));
        assertThat(script.awaitEnd(app, task)).containsExactly(1, 2);
    }

    private static String enqueueAgain(JobClient client, String id) {
        return client.blocking()
                .enqueue(
                        Chores.class,
                        chores -> chores.transactional(id),
                        TaskOptions.now().withKey(id).onDuplicate(OnDuplicate.RUN_AGAIN));
    }

    @Test
    void anAsyncMethodCommitsOnce() {
        assertThat(failingAfterCommit().complete(app, Chores::async)).containsExactly(1);
    }

    @Test
    void aMethodWithACompleteFutureCommitsOnce() {
        assertThat(failingAfterCommit().complete(app, Chores::completeFuture)).containsExactly(1);
    }

    @Test
    void anAspectWithoutAnOrderKeepsTheGuarantee() {
        assertThat(failingAfterCommit().complete(app, Chores::audited)).containsExactly(1);
    }

    @Test
    void aRepeatableReadKeepsTheGuarantee() {
        assertThat(failingAfterCommit().complete(app, Chores::repeatableRead)).containsExactly(1);
    }

    @Test
    void aSerializableTransactionKeepsTheGuarantee() {
        assertThat(failingAfterCommit().complete(app, Chores::serializable)).containsExactly(1);
    }

    /** Each task inserts into the table of jobs after all have begun, and commits after all have deleted their rows. */
    @Test
    void serializableTasksDoNotConflictInTheTableOfJobs(@TempDir Path home) {
        try (HikariDataSource own = Instance.pool(Postgres.newDatabase(), 10);
                Instance other = Studio.start(Access.JDBC, own, home)) {
            Script.of((id, run) -> {}).complete(other, Chores::plain);
            // The planner prefers a scan of a table that it knows to be small.
            other.bean(JdbcTemplate.class).execute("VACUUM ANALYZE");
            CyclicBarrier all = new CyclicBarrier(3);
            Runnable meet = () -> assertDoesNotThrow(() -> all.await(Instance.LIMIT.toSeconds(), TimeUnit.SECONDS));
            other.bean(JdbcTransactionManager.class).addListener(new TransactionExecutionListener() {
                @Override
                public void beforeCommit(TransactionExecution transaction) {
                    if (transaction.getTransactionName().endsWith("serializableOnce")) {
                        meet.run();
                    }
                }
            });
            Map<Script, String> tasks = new HashMap<>();
            for (int i = 0; i < all.getParties(); i++) {
                Script script = Script.of((id, run) -> {
                    other.notes().add(id, run);
                    meet.run();
                    other.jobs()
                            .enqueue(Chores.class, chores -> chores.plain(id), TaskOptions.after(Duration.ofDays(1)));
                });
                tasks.put(script, script.enqueue(other, Chores::serializableOnce));
            }

            tasks.forEach(
                    (script, task) -> assertThat(script.awaitEnd(other, task)).containsExactly(1));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aSerializableTransactionOfMySqlKeepsTheGuarantee(Server server, @TempDir Path home) {
        try (HikariDataSource own = Instance.pool(server.newDatabase(), 4);
                Instance other = Studio.start(Access.JDBC, own, home)) {
            assertThat(Script.of(Script.failingAfterCommit(other.notes())).complete(other, Chores::serializable))
                    .containsExactly(1);
        }
    }

    @Test
    void anAsyncMethodWithAnOpenFutureCommitsNothing() {
        Script script = Script.of(app.notes()::add);
        String task = script.enqueue(app, Chores::openFuture);

        assertThat(script.awaitEnd(app, task)).isEmpty();
        eventually(
                () -> assertThat(app.jobs().failedRuns(task, 9).toString()).contains("a future that is not complete"));
    }

    @Import(Bare.class)
    public static class WithFuture {
        @Durable
        @Transactional
        public CompletableFuture<Void> send() {
            return new CompletableFuture<>();
        }
    }

    @Test
    void anotherMethodWithAFutureFailsTheStart(@TempDir Path home) {
        assertThatThrownBy(
                        () -> Instance.start(WithFuture.class, Access.JDBC, pool, home, "inlay.cluster.member=false"))
                .hasStackTraceContaining("WithFuture.send")
                .hasStackTraceContaining("cure: wait for the future in the method");
    }

    @Test
    void anOrderedAspectThatCallsTheMethodOnceKeepsTheGuarantee() {
        assertThat(failingAfterCommit().complete(app, Chores::logged)).containsExactly(1);
    }

    @Test
    void anOrderedAspectWithALoopOrALambdaGetsAllOfItsCalls() {
        for (Script.Chore chore : List.<Script.Chore>of(Chores::inLoop, Chores::inLambda)) {
            assertThat(failingInRun(2, new IllegalStateException("the second tenant is down"))
                            .complete(app, chore))
                    .containsExactly(1, 3, 4);
        }
    }

    @Test
    void aCheckedExceptionCommitsNothing() {
        assertThat(failingInRun(1, new IOException("no space")).complete(app, Chores::transactional))
                .containsExactly(2);
    }

    @Test
    void anExceptionThatNoRollbackForListsCommitsNothing() {
        assertThat(failingInRun(1, new IllegalStateException("declined")).complete(app, Chores::neverRollingBack))
                .containsExactly(2);
    }

    @Test
    void aDirectCallKeepsTheRulesOfSpring() {
        Script script = failingInRun(1, new IOException("no space"));

        assertThatThrownBy(() -> app.bean(Chores.class).transactional(script.id()))
                .isInstanceOf(IOException.class);

        assertThat(app.notes().runsOf(script.id())).containsExactly(1);
    }

    @Test
    void theFirstCallOfAnOrderedAspectDoesNotCompleteTheTask(CapturedOutput log) {
        assertThat(failingInRun(2, new IllegalStateException("the second tenant is down"))
                        .complete(app, Chores::forEachTenant))
                .containsExactly(1, 3, 4);
        assertThat(log)
                .contains("Chores.forEachTenant can commit twice")
                .doesNotContain("Chores.audited can commit twice");
    }

    @Test
    void aNamedJobCommitsAtLeastOnce() {
        Script script = failingAfterCommit();
        app.jobs().schedule("named-1", JobOptions.after(Duration.ZERO), script.id());

        assertThat(script.awaitEnd(app, "named-1")).containsExactly(1, 2);
    }

    @Test
    void theTransactionOfAServiceDoesNotCompleteTheTask() {
        Script.Body body = (id, run) -> {
            app.notes().inNewTransaction(() -> app.notes().add(id, run));
            if (run == 1) {
                throw new IllegalStateException("the rest has failed");
            }
        };

        assertThat(Script.of(body).complete(app, Chores::plain)).containsExactly(1, 2);
        assertThat(Script.of(body).complete(app, Chores::transactional)).containsExactly(1, 2);
    }

    @Test
    void aTransactionThatBeginsAfterACancellationCommits() {
        assertThat(recordFailureAfter(task -> app.jobs().cancel(task))).containsExactly(1);
    }

    @Test
    void aTransactionThatBeginsAfterATakeoverDoesNotCommit() {
        assertThat(recordFailureAfter(task -> app.expel())).containsExactly(2);
    }

    private static List<Integer> recordFailureAfter(Consumer<String> stop) {
        Script script = Script.of((id, run) -> {
            try {
                if (run == 1) {
                    Script.awaitInterrupt();
                }
            } finally {
                app.notes().inNewTransaction(() -> app.notes().add(id, run));
            }
        });
        String task = script.enqueue(app, Chores::transactional);
        eventually(() -> assertThat(script.runs()).hasValue(1));
        stop.accept(task);
        eventually(() -> assertThat(app.notes().runsOf(script.id())).isNotEmpty());
        return script.awaitEnd(app, task);
    }

    @Test
    void aTransactionOutsideOfTheDatabaseOfTheClusterCommitsAtLeastOnce(@TempDir Path home) {
        assertAtLeastOnce(Instance.pool(Postgres.newDatabase(), 4), Postgres.newDatabase(), home);
    }

    @Test
    void aUserWhoMayOnlyAddJobsStartsOnlyAnInstanceThatRunsNone(@TempDir Path home) {
        String url = Postgres.newDatabase();
        JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(url));
        admin.execute(
                "CREATE USER clerk; GRANT CREATE ON SCHEMA public TO clerk; ALTER DEFAULT PRIVILEGES GRANT SELECT, INSERT ON TABLES TO clerk");
        String cluster = "inlay.cluster.metadata.connectionString=" + url.substring("jdbc:".length());
        try (HikariDataSource own = Instance.pool(url.replace("user=postgres", "user=clerk"), 4)) {
            assertThatThrownBy(() -> Instance.start(Studio.class, Access.JDBC, own, home, "short=1s", cluster))
                    .hasMessageContaining("cure: GRANT SELECT, UPDATE, DELETE ON inlay_cluster_jobs TO");
            Instance.start(Studio.class, Access.JDBC, own, home, "short=1s", cluster, "inlay.jobs.exclude=*")
                    .close();

            admin.execute("GRANT SELECT, UPDATE, DELETE ON inlay_cluster_jobs TO clerk");
            try (Instance other = Instance.start(Studio.class, Access.JDBC, own, home, "short=1s", cluster)) {
                assertThat(Script.of(Script.failingAfterCommit(other.notes())).complete(other, Chores::transactional))
                        .containsExactly(1);

                admin.execute("REVOKE DELETE ON inlay_cluster_jobs FROM clerk");
                assertThat(Script.of(other.notes()::add).complete(other, Chores::transactional))
                        .isEmpty();
            }
        }
    }

    @Test
    void aPoolThatIsSerializableKeepsTheGuaranteeOfATaskAndOfASchedule(@TempDir Path home) {
        try (HikariDataSource strict = Instance.pool(Postgres.newDatabase(), 4)) {
            strict.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
            try (Instance other = Studio.start(Access.JDBC, strict, home)) {
                assertThat(Script.of(Script.failingAfterCommit(other.notes())).complete(other, Chores::transactional))
                        .containsExactly(1);

                Script.named("invoices", Script.failingAfterCommit(other.notes()));
                eventually(
                        () -> assertThat(other.jobs().runNow("Chores.invoices")).isTrue());
                eventually(() -> assertThat(other.jobs().runs("Chores.invoices", 9))
                        .extracting(JobRun::state)
                        .containsExactly(JobRun.State.SUCCEEDED));
                assertThat(other.notes().runsOf("invoices")).containsExactly(1);
            }
        }
    }

    @Test
    void aTransactionWithAnotherRoleKeepsTheGuaranteeAndItsRole(@TempDir Path home) {
        try (HikariDataSource single = Instance.pool(Postgres.newDatabase(), 1);
                Instance other = Studio.start(Access.JDBC, single, home)) {
            JdbcTemplate jdbc = other.bean(JdbcTemplate.class);
            jdbc.execute("""
                    CREATE FUNCTION check_role() RETURNS trigger LANGUAGE plpgsql AS
                      'BEGIN ASSERT current_user = ''pg_monitor''; RETURN NULL; END';
                    CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON notes INITIALLY DEFERRED
                      FOR EACH ROW EXECUTE FUNCTION check_role()""");
            Script tenant = Script.of((id, run) -> {
                Script.failingAfterCommit(other.notes()).run(id, run);
                jdbc.execute("SET LOCAL ROLE pg_monitor");
            });

            assertThat(tenant.complete(other, Chores::transactional)).containsExactly(1);
        }
    }

    @Test
    void aTransactionWithAnotherRoleLeavesTheGuaranteeToTheNextOnItsConnection(@TempDir Path home) {
        try (HikariDataSource single = Instance.pool(Postgres.newDatabase(), 1);
                Instance other = Studio.start(Access.JDBC, single, home)) {
            Script.of((id, run) -> other.bean(JdbcTemplate.class).execute("SET LOCAL ROLE pg_monitor"))
                    .complete(other, Chores::transactional);

            assertThat(Script.of(Script.failingAfterCommit(other.notes())).complete(other, Chores::transactional))
                    .containsExactly(1);
        }
    }

    @Test
    void aTransactionWithAnotherRoleSucceedsOnAConnectionThatHasCompletedJobs(@TempDir Path home) {
        try (HikariDataSource single = Instance.pool(Postgres.newDatabase(), 1);
                Instance other = Studio.start(Access.JDBC, single, home)) {
            Script.of((id, run) -> {}).complete(other, Chores::transactional);
            Script tenant = Script.of((id, run) -> {
                other.notes().add(id, run);
                other.bean(JdbcTemplate.class).execute("SET LOCAL ROLE pg_monitor");
                assertThat(JobContext.current().attempt()).isOne();
            });

            assertThat(tenant.complete(other, Chores::transactional)).containsExactly(2);
            assertThat(tenant.complete(other, Chores::transactional)).containsExactly(2, 3);
        }
    }

    private static void assertAtLeastOnce(HikariDataSource own, String clusterUrl, Path home) {
        String cluster = "inlay.cluster.metadata.connectionString=" + clusterUrl.substring("jdbc:".length());
        try (own;
                Instance other = Instance.start(Studio.class, Access.JDBC, own, home, "short=1s", cluster)) {
            assertThat(Script.of(Script.failingAfterCommit(other.notes())).complete(other, Chores::transactional))
                    .containsExactly(1, 2);
        }
    }

    @Test
    void aMethodSucceedsIfItsConnectionsAreReadOnly(@TempDir Path home) {
        String url = Postgres.newDatabase();
        JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(url));
        admin.execute("CREATE USER reader SUPERUSER");
        String cluster = "inlay.cluster.metadata.connectionString=" + url.substring("jdbc:".length());
        try (HikariDataSource own = Instance.pool(url.replace("user=postgres", "user=reader"), 4);
                Instance other = Instance.start(Studio.class, Access.JDBC, own, home, "short=1s", cluster)) {
            admin.execute("ALTER USER reader SET default_transaction_read_only = on");
            own.getHikariPoolMXBean().softEvictConnections();
            Script script = Script.of((id, run) -> other.notes().query("SELECT 1"));

            script.complete(other, Chores::transactional);

            assertThat(script.runs()).hasValue(1);
        }
    }

    @Test
    void theCompletionDoesNotFlushASessionWithTheManualFlushMode(@TempDir Path home) {
        try (HikariDataSource own = Instance.pool(Postgres.newDatabase(), 4);
                Instance other = Studio.start(Access.JPA, own, home)) {
            Script script = Script.of((id, run) -> {
                EntityManagerFactoryUtils.getTransactionalEntityManager(other.bean(EntityManagerFactory.class))
                        .unwrap(Session.class)
                        .setHibernateFlushMode(FlushMode.MANUAL);
                other.notes().add(id, run);
            });

            assertThat(script.complete(other, Chores::transactional)).isEmpty();
            assertThat(script.runs()).hasValue(1);
        }
    }

    @Test
    void aReadOnlyMethodSucceeds() {
        Script script = Script.of((id, run) -> app.notes().query("SELECT 1"));
        script.complete(app, Chores::readOnly);

        assertThat(script.runs()).hasValue(1);
    }

    @Test
    void aCommitThatFailsLeavesTheTask() {
        JdbcTemplate jdbc = app.bean(JdbcTemplate.class);
        jdbc.execute("CREATE TABLE seats (seat INT UNIQUE DEFERRABLE INITIALLY DEFERRED)");
        Script script = Script.of((id, run) -> {
            app.notes().add(id, run);
            jdbc.update("INSERT INTO seats VALUES (1), (?)", run);
        });

        assertThat(script.complete(app, Chores::transactional)).containsExactly(2);
    }

    @Test
    void aMethodThatReturnsAfterTheDeadlineOfItsTransactionCommitsOnce() {
        Script script = Script.of((id, run) -> {
            app.notes().add(id, run);
            ((ConnectionHolder) TransactionSynchronizationManager.getResource(app.bean(DataSource.class)))
                    .setTimeoutInMillis(-1);
        });

        assertThat(script.complete(app, Chores::withDeadline)).containsExactly(1);
    }

    @Test
    void adviceThatRetriesAfterTheCommitDoesNotCommitAgain() {
        Script script = failingAfterCommit();
        String task = script.enqueue(app, Chores::retriedByAdvice);

        eventually(() ->
                assertThat(app.jobs().runs(task, 9)).extracting(JobRun::state).containsExactly(JobRun.State.SUCCEEDED));
        assertThat(script.runs()).hasValueGreaterThan(1);
        assertThat(app.notes().runsOf(script.id())).containsExactly(1);
    }

    @Test
    void aMethodThatCatchesAnErrorOfItsStatementHasFailed() {
        Script script = Script.of((id, run) -> {
            app.notes().add(id, run);
            if (run == 1) {
                assertThatThrownBy(() -> app.notes().query("SELECT 1 / 0")).isInstanceOf(DataAccessException.class);
            }
        });
        String task = script.enqueue(app, Chores::transactional);

        assertThat(script.awaitEnd(app, task)).containsExactly(2);
        eventually(() ->
                assertThat(app.jobs().failedRuns(task, 9).toString()).contains("none of its changes are committed"));
    }

    @Test
    void aRepeatableReadWhoseScheduleWasReplacedStillCommits() {
        Script.named("balance", (id, run) -> {
            app.notes().add(id, run);
            app.bean(JobClient.class)
                    .immediately()
                    .blocking()
                    .schedule("Chores.balance", JobOptions.every(Duration.ofDays(1)));
        });

        eventually(() -> assertThat(app.jobs().runNow("Chores.balance")).isTrue());

        eventually(() -> assertThat(app.notes().runsOf("balance")).containsExactly(1));
    }
}
