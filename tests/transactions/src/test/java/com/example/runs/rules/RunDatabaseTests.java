package com.example.runs.rules;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Postgres;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.JobContext;
import dev.inlay.job.JobRun;
import dev.inlay.testkit.internal.server.MySqlServer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** What a run needs of each database and its driver. */
class RunDatabaseTests {
    private static final Map<Setup, Instance> APPS = new ConcurrentHashMap<>();

    @TempDir
    static Path home;

    enum Setup {
        POSTGRES_JDBC(null, Access.JDBC),
        POSTGRES_JPA(null, Access.JPA),
        MARIADB_JDBC(MySqlServer.Vendor.MARIADB, Access.JDBC),
        MARIADB_JPA(MySqlServer.Vendor.MARIADB, Access.JPA),
        MYSQL_JDBC(MySqlServer.Vendor.MYSQL, Access.JDBC),
        MYSQL_JPA(MySqlServer.Vendor.MYSQL, Access.JPA);

        private final MySqlServer.Vendor vendor;
        private final Access access;

        Setup(MySqlServer.Vendor vendor, Access access) {
            this.vendor = vendor;
            this.access = access;
        }

        Instance app() {
            return APPS.computeIfAbsent(this, absent -> Studio.start(access, Instance.pool(newDatabase(), 6), home));
        }

        private String newDatabase() {
            if (vendor == null) {
                return Postgres.newDatabase();
            }
            MySqlServer server = MySqlServer.shared(vendor);
            return server.jdbcUrl(server.createDatabase());
        }
    }

    @AfterAll
    static void stop() {
        for (Instance app : APPS.values()) {
            HikariDataSource pool = app.bean(HikariDataSource.class);
            app.close();
            pool.close();
        }
        APPS.clear();
    }

    @ParameterizedTest
    @EnumSource
    void theStatementOfAStoppedRunIsCancelled(Setup setup) {
        Instance app = setup.app();
        String slow = setup.vendor == null ? "SELECT 1 FROM pg_sleep(600)" : "SELECT SLEEP(600)";
        String running = setup.vendor == null
                ? "SELECT pid FROM pg_stat_activity WHERE state = 'active' AND query = ?"
                : "SELECT id FROM information_schema.processlist WHERE info = ?";
        JdbcTemplate jdbc = app.bean(JdbcTemplate.class);
        Script script = Script.of((id, run) -> {
            app.notes().add(id, run);
            app.notes().query(slow);
        });
        String task = script.enqueue(app, Chores::transactional);
        eventually(() -> assertThat(jdbc.queryForList(running, slow)).hasSize(1));

        app.jobs().cancel(task);

        eventually(() -> assertThat(jdbc.queryForList(running, slow)).isEmpty());
        eventually(() ->
                assertThat(app.jobs().runs(task, 9)).extracting(JobRun::state).containsExactly(JobRun.State.CANCELLED));
        assertThat(script.awaitEnd(app, task)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void theCommitCompletesTheTask(Setup setup) {
        Instance app = setup.app();

        assertThat(Script.of(Script.failingAfterCommit(app.notes())).complete(app, Chores::transactional))
                .containsExactly(1);
    }

    @ParameterizedTest
    @EnumSource
    void theCommitStoresTheNextDueTimeOfAScheduledMethod(Setup setup) {
        Instance app = setup.app();
        Script script = Script.named("invoices", Script.failingAfterCommit(app.notes()));
        eventually(() -> assertThat(app.jobs().status("Chores.invoices")).isNotNull());
        Instant next = app.jobs().status("Chores.invoices").nextTime();

        for (int dueTimes = 1; dueTimes <= 2; dueTimes++) {
            int expected = dueTimes;
            eventually(() -> assertThat(app.jobs().runNow("Chores.invoices")).isTrue());
            eventually(() -> assertThat(app.jobs().runs("Chores.invoices", 9))
                    .hasSize(expected)
                    .allMatch(run -> run.state() == JobRun.State.SUCCEEDED));
            assertThat(app.jobs().status("Chores.invoices").nextTime()).isEqualTo(next);
        }
        assertThat(app.notes().runsOf(script.id())).containsExactly(1, 2);
    }

    @ParameterizedTest
    @EnumSource
    void aRunWhoseTaskWasDeletedStillCommits(Setup setup) {
        Instance app = setup.app();
        CountDownLatch deleted = new CountDownLatch(1);
        Script script = Script.of((id, run) -> {
            app.notes().add(id, run);
            deleted.await();
        });
        String task = script.enqueue(app, Chores::transactional);
        eventually(() -> assertThat(script.runs()).hasValue(1));

        app.jobs().delete(task);
        deleted.countDown();

        eventually(() -> assertThat(app.notes().runsOf(script.id())).containsExactly(1));
    }

    @ParameterizedTest
    @EnumSource
    void aRunThatHasNotNoticedATakeoverCannotCommit(Setup setup) {
        Instance app = setup.app();
        Script script = Script.of((id, run) -> {
            app.notes().add(id, run);
            if (run == 1) {
                String task = JobContext.current().name();
                CompletableFuture.runAsync(() -> takeOver(app, task)).join();
            }
        });

        assertThat(script.complete(app, Chores::transactional)).containsExactly(2);
    }

    @ParameterizedTest
    @EnumSource
    void aUserWhoMayNotChangeTheJobsFailsTheStart(MySqlServer.Vendor vendor) {
        MySqlServer server = MySqlServer.shared(vendor);
        String database = server.createDatabase();
        server.execute("CREATE USER inserter@'%' IDENTIFIED BY '" + MySqlServer.PASSWORD + "'");
        server.execute("GRANT SELECT, INSERT, CREATE, ALTER, INDEX ON " + database + ".* TO inserter@'%'");
        String cluster = "inlay.cluster.metadata.connectionString=" + MySqlServer.dsn(server.port()) + database;
        try (HikariDataSource own = Instance.pool(server.jdbcUrl(database).replace("user=shop", "user=inserter"), 4)) {
            assertThatThrownBy(() -> Instance.start(Studio.class, Access.JDBC, own, home, "short=1s", cluster))
                    .hasMessageContaining("cure: GRANT SELECT, UPDATE, DELETE ON inlay_cluster_jobs TO");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB_JDBC", "MYSQL_JDBC"})
    void aMethodSucceedsIfItsConnectionIsReadOnly(Setup setup) {
        Instance app = setup.app();
        Script script = Script.of((id, run) -> app.bean(JdbcTemplate.class).execute("START TRANSACTION READ ONLY"));

        script.complete(app, Chores::transactional);

        assertThat(script.runs()).hasValue(1);
    }

    /** Gives the claim to a member that has ended since. The name of a queue ends with the number of its member. */
    private static void takeOver(Instance app, String task) {
        assertThat(app.bean(JdbcTemplate.class)
                        .update(
                                "UPDATE inlay_cluster_jobs SET queue = LEFT(queue, LENGTH(queue) - 1) WHERE job_key LIKE ?",
                                "%" + task))
                .isOne();
        app.expel();
    }
}
