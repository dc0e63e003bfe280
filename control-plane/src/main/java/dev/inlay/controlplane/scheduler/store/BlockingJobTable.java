package dev.inlay.controlplane.scheduler.store;

import com.google.protobuf.Any;
import dev.inlay.internal.schedule.Retention;
import dev.inlay.job.internal.sql.FailedRows;
import dev.inlay.job.internal.sql.JobRows;
import dev.inlay.job.internal.sql.SqlJobStore;
import dev.inlay.job.internal.sql.Statements;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.scheduler.FailedTrigger;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The jobs as an administrator sees them, with their progress. It is no replica, and works whether schedulers run or not: they
 * notice deleted and replaced jobs as they notice the changes of another replica. For one thread.
 */
public final class BlockingJobTable implements AutoCloseable {

    private static final int PAGE_SIZE = 256;

    private final DatabaseConnection connection;

    /** A job with its data; null if it has none. */
    public record Entry(Trigger trigger, @Nullable Any data) {}

    /** Receives jobs. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Trigger job) throws IOException, SQLException;
    }

    /** Connects, and creates the tables if no scheduler has yet. */
    public BlockingJobTable(String url, Properties credentials) throws SQLException {
        Dialect dialect = Dialect.of(url);
        Properties properties = dialect.defaults();
        properties.putAll(credentials);
        connection = new DatabaseConnection(url, properties);
        connection.connect();
    }

    /** Visits the jobs whose keys start with a prefix, a page at a time, so that memory does not grow with their number. */
    public void scan(String prefix, Visitor visitor) throws IOException, SQLException {
        KeyRange range = KeyRange.of(prefix);
        List<Trigger> page = page(range.from(), range.to());
        while (!page.isEmpty()) {
            for (Trigger job : page) {
                visitor.visit(job);
            }
            page = page(page.get(page.size() - 1).key(), range.to());
        }
    }

    private List<Trigger> page(String after, String before) throws SQLException {
        return connection.autoCommit(database -> database.query(
                "select " + JobRows.TRIGGER
                        + " from inlay_jobs where job_key > ? and job_key < ? order by job_key limit " + PAGE_SIZE,
                statement -> {
                    statement.setKey(1, after);
                    statement.setKey(2, before);
                },
                JobRows::trigger));
    }

    public Optional<Entry> get(String key) throws SQLException {
        List<Entry> found = connection.autoCommit(database -> database.query(
                "select " + JobRows.TRIGGER + ", data from inlay_jobs where job_key = ?",
                statement -> statement.setKey(1, key),
                row -> {
                    byte[] data = row.getBytes("data");
                    return new Entry(JobRows.trigger(row), data == null ? null : JobRows.data(data));
                }));
        return found.stream().findFirst();
    }

    /** Returns whether the job existed. */
    public boolean delete(String key) throws SQLException {
        return connection.autoCommit(database -> database.update(
                        "delete from inlay_jobs where job_key = ?", statement -> statement.setKey(1, key)))
                > 0;
    }

    /** Returns the number of deleted jobs. */
    public int deleteAll(String prefix) throws SQLException {
        return connection.autoCommit(database -> database.update(
                "delete from inlay_jobs" + SqlJobStore.IN_RANGE, statement -> SqlJobStore.setRange(statement, prefix)));
    }

    /** Stores all of the jobs or none, and replaces those with the same keys. */
    public void restore(List<Entry> jobs) throws SQLException {
        List<Statements.Parameters> rows = new ArrayList<>();
        jobs.forEach(job ->
                rows.add(statement -> JobRows.setRow(statement, job.trigger(), SqlJobStore.SCHEDULED, job.data())));
        connection.transaction(database -> database.updateAll(SqlJobStore.REPLACE, rows));
    }

    /** Receives failed triggers, without their data. */
    @FunctionalInterface
    public interface FailedVisitor {
        void visit(FailedTrigger trigger, NamedJob job) throws IOException;
    }

    /** Visits the failed triggers of a namespace: an application at a time, newest first. */
    public void scanFailed(String namespace, Instant now, FailedVisitor visitor) throws IOException, SQLException {
        KeyRange all = KeyRange.of(JobKeys.failedOf(namespace));
        for (String prefix = firstFailed(all); prefix != null; prefix = firstFailed(all.after(prefix))) {
            for (FailedRows.Row row : failed(prefix, now)) {
                visitor.visit(row.trigger(), row.job());
            }
        }
    }

    private @Nullable String firstFailed(KeyRange range) throws SQLException {
        return connection
                .autoCommit(database -> Optional.ofNullable(FailedRows.firstApplication(database, range)))
                .orElse(null);
    }

    private List<FailedRows.Row> failed(String prefix, Instant now) throws SQLException {
        return connection.autoCommit(
                database -> FailedRows.list(database, prefix, Retention.PER_APPLICATION.count(), false, now));
    }

    public boolean hasFailed(String namespace, String id, Instant now) throws SQLException {
        return connection.autoCommit(database -> FailedRows.count(database, JobKeys.failedOf(namespace), id, now)) > 0;
    }

    /** Returns the number of triggers that are due again. The id is null for all. */
    public int retryFailed(String namespace, @Nullable String id, Instant now) throws SQLException {
        return connection.autoCommit(database -> FailedRows.retry(database, JobKeys.failedOf(namespace), id, now));
    }

    /** Returns the number of deleted triggers. The id is null for all. */
    public int discardFailed(String namespace, @Nullable String id, Instant now) throws SQLException {
        return connection.autoCommit(database -> FailedRows.discard(database, JobKeys.failedOf(namespace), id, now));
    }

    @Override
    public void close() {
        connection.close();
    }
}
