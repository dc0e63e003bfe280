package dev.inlay.brokers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.job.TestJobs;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.jdbc.core.JdbcTemplate;

/** PostgreSQL keeps the plan of a prepared statement until it analyzes the table again, however the table grows meanwhile. */
@ExtendWith(SharedPostgres.class)
class PostgresJobPlanTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final int BACKLOG = 20_000;

    /** Enough for the driver to prepare each statement, and for the server to keep its plan. */
    private static final int RUNS = 40;

    @Test
    void plansFromTheTimeOfAnAlmostEmptyTableDoNotReadALaterBacklog(PostgresServer server) throws SQLException {
        String database = server.createDatabase();
        JdbcTemplate sql = new JdbcTemplate(server.database(database));
        ClusterStore store = TestManifest.of(new PostgresClusterStoreFactory())
                .with("connectionString", server.url(database))
                .create(ClusterStore.class);
        try {
            store.init().block(LIMIT);
            JobStore jobs = store.jobs("default", "shop");
            jobs.join("one", "").block(LIMIT);
            create(jobs, "backlog", NOW);
            sql.execute("alter table inlay_cluster_jobs set (autovacuum_enabled = false); analyze inlay_cluster_jobs");
            runJobs(jobs);

            sql.update("""
        insert into inlay_cluster_jobs (job_key, generation, queue, due_at, tick_at, created_at, triggered, failures, definition)
        select job_key || copy, generation, queue, due_at, tick_at, created_at, triggered, failures, definition
        from (select * from inlay_cluster_jobs limit 1) job, generate_series(1, ?) copy""", BACKLOG);
            runJobs(jobs);
        } finally {
            store.close().block(LIMIT);
        }

        // A connection reports its statistics at the latest when it ends.
        await().atMost(LIMIT).until(() -> statistic(sql, "tables", "n_tup_del") == 2 * RUNS);
        assertThat(statistic(sql, "tables", "seq_tup_read") + statistic(sql, "indexes", "idx_tup_read"))
                .as("the rows and index entries that were read")
                .isLessThan(BACKLOG);
    }

    private static void create(JobStore jobs, String name, Instant due) {
        jobs.create(TestJobs.trigger(name, TestJobs.ofApp("shop"), due), false, null, false)
                .block(LIMIT);
    }

    private static void runJobs(JobStore jobs) {
        for (int i = 0; i < RUNS; i++) {
            create(jobs, "job-" + i, NOW.minusSeconds(1));
            List<Trigger> claimed =
                    requireNonNull(jobs.claimDue(NOW, 1).block(LIMIT)).triggers();
            jobs.load(claimed).then(jobs.finish(claimed.get(0), null)).block(LIMIT);
        }
    }

    private static int statistic(JdbcTemplate sql, String view, String column) {
        return requireNonNull(sql.queryForObject(
                "select sum(" + column + ")::int from pg_stat_user_" + view + " where relname = 'inlay_cluster_jobs'",
                Integer.class));
    }
}
