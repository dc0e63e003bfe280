package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A process of {@link ManyKeysWorker} with a heap of 256 MB, on PostgreSQL. */
class ManyKeysTests {

    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final int TASKS = Integer.getInteger("inlay.tasks.count", 100_000);

    /** A session of PostgreSQL that has become idle reports its reads up to 10 seconds later, and nothing shows whether it has. */
    private static final Duration STATISTICS_DELAY = Duration.ofSeconds(15);

    /** The rows that scans of the table have read, and the entries that its indexes have returned. */
    private record Reads(long scanned, long indexed) {}

    @Test
    void aClaimScansNoTableAndTheBacklogOfOneKeyDelaysNoOtherKey(@TempDir Path folder) throws Exception {
        try (ChaosDatabase database = ChaosDatabase.Kind.POSTGRESQL.start(folder)) {
            JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(database.jdbcUrl()));
            sql.execute("create table ready (worker int)");
            try (ChildProcess worker =
                    TaskCrashTests.start(ManyKeysWorker.class, database, folder, 0, "--tasks=" + TASKS)) {
                numberAfter(worker, "enqueued ");
                // The search for a first job has read index entries of the uncommitted backlog, which must not count.
                Thread.sleep(STATISTICS_DELAY.toMillis());
                Reads before = reads(sql);
                sql.execute("insert into ready values (0)");

                assertThat(numberAfter(worker, "overtaken by ")).isLessThan(20);
                long runs = numberAfter(worker, "runs ");
                assertThat(worker.lines()).noneMatch(line -> line.contains("OutOfMemoryError"));
                worker.handle().destroyForcibly();
                // A session reports its last reads when it ends.
                await().atMost(LIMIT).until(() -> sql.queryForList(
                                "select 1 from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()")
                        .isEmpty());

                Reads after = reads(sql);
                assertThat(after.scanned() - before.scanned()).isLessThan(TASKS / 10);
                assertThat((after.indexed() - before.indexed()) / runs).isBetween(1L, 50L);
            }
        }
    }

    private static long numberAfter(ChildProcess worker, String start) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> !worker.handle().isAlive()
                        || worker.lines().stream()
                                .anyMatch(line -> line.startsWith(start) || line.startsWith("Exception in")));
        return worker.lines().stream()
                .filter(line -> line.startsWith(start))
                .mapToLong(line -> Long.parseLong(line.substring(start.length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError(String.join("\n", worker.lines())));
    }

    private static Reads reads(JdbcTemplate sql) {
        return sql.query(
                        "select seq_tup_read, (select sum(idx_tup_read) from pg_stat_user_indexes i where i.relid = t.relid)"
                                + " from pg_stat_user_tables t where relname = 'inlay_cluster_jobs'",
                        (row, number) -> new Reads(row.getLong(1), row.getLong(2)))
                .get(0);
    }
}
