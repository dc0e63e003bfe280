package dev.inlay.job.internal.sql;

import dev.inlay.internal.schedule.Retention;
import dev.inlay.job.internal.store.FailedJobs;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Micros;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.scheduler.FailedTrigger;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The statements for triggers whose attempts are used up. Each is a row of the table of jobs: a job that is triggered once, with a key
 * of its own ({@link JobKeys#failedOf}) in the queue {@code failed}, where {@code due_at} is the time of the failure. A retry only moves
 * it to the queue of scheduled jobs. Releases that know no failed triggers never look at that queue or those keys.
 */
public final class FailedRows {

    private static final String FAILED = SqlJobStore.IN_RANGE + " and queue = 'failed'";
    private static final String KEPT = FAILED + " and due_at > ?";
    private static final String WITH_ID =
            " and substr(job_key, length(job_key) - " + (FailedJobs.ID_LENGTH - 1) + ") = ?";

    private FailedRows() {}

    /** A failed trigger, and its job without data. */
    public record Row(FailedTrigger trigger, NamedJob job) {}

    /**
     * Copies a trigger that is in this queue, in place of an earlier one of the same registration, or under the next id while that one
     * is retried. The data stay in the database.
     */
    static void keep(Statements database, Trigger trigger, String queue, Instant failed, String reason)
            throws SQLException {
        for (long id = trigger.generation(); ; id++) {
            if (copy(database, trigger, id, queue, failed, reason) || !isClaimed(database, trigger, queue)) {
                return;
            }
        }
    }

    private static boolean isClaimed(Statements database, Trigger trigger, String queue) throws SQLException {
        List<String> keys = database.query(
                "select job_key from inlay_jobs" + SqlJobStore.CLAIMED,
                statement -> {
                    JobRows.setTrigger(statement, 1, trigger);
                    statement.setKey(5, queue);
                },
                row -> row.getKey("job_key"));
        return !keys.isEmpty();
    }

    /** Returns false if the trigger is not in the queue, or if a pending retry has the id. A retry that has failed keeps its own. */
    private static boolean copy(
            Statements database, Trigger trigger, long id, String queue, Instant failed, String reason)
            throws SQLException {
        boolean isRetry = JobKeys.isFailed(trigger.key());
        int copied = database.update(
                SqlJobStore.INTO
                        + " select ?, ?, 0, failures + 1, 'failed', ?, tick_at, created_at, ?, data from inlay_jobs"
                        + SqlJobStore.CLAIMED + SqlJobStore.OR_REPLACE
                        + (isRetry ? "" : " where inlay_jobs.queue = 'failed'"),
                statement -> {
                    statement.setKey(1, FailedJobs.key(trigger, id));
                    statement.setLong(2, ThreadLocalRandom.current().nextLong());
                    statement.setLong(3, Micros.of(failed));
                    statement.setBytes(4, FailedJobs.definition(trigger, reason).toByteArray());
                    JobRows.setTrigger(statement, 5, trigger);
                    statement.setKey(9, queue);
                });
        return copied > 0;
    }

    /** @param id null for all */
    public static int count(Statements database, String prefix, @Nullable String id, Instant now) throws SQLException {
        return database.query(
                        "select count(*) as total from inlay_jobs" + kept(id),
                        statement -> setKept(statement, 1, prefix, id, now),
                        row -> row.getInt("total"))
                .get(0);
    }

    /** Newest first. */
    public static List<Row> list(Statements database, String prefix, int limit, boolean withData, Instant now)
            throws SQLException {
        return database.query(
                "select " + JobRows.TRIGGER + ", due_at,"
                        + " substr(data, 1, " + (withData ? FailedJobs.DATA_START : 0)
                        + ") as data_start from inlay_jobs" + KEPT
                        + " order by due_at desc, job_key limit ?",
                statement -> {
                    setKept(statement, 1, prefix, null, now);
                    statement.setInt(4, limit);
                },
                FailedRows::row);
    }

    /** The prefix of the first application in a range that has failed triggers; null if there is none. */
    public static @Nullable String firstApplication(Statements database, KeyRange range) throws SQLException {
        List<String> keys = database.query(
                "select job_key from inlay_jobs" + FAILED + " order by job_key limit 1",
                statement -> {
                    statement.setKey(1, range.from());
                    statement.setKey(2, range.to());
                },
                row -> row.getKey("job_key"));
        return keys.isEmpty() ? null : keys.get(0).substring(0, keys.get(0).length() - FailedJobs.ID_LENGTH);
    }

    /** @param id null for all */
    public static int retry(Statements database, String prefix, @Nullable String id, Instant now) throws SQLException {
        return database.update("update inlay_jobs set queue = ?, failures = 0, due_at = ?" + kept(id), statement -> {
            statement.setKey(1, SqlJobStore.SCHEDULED);
            statement.setLong(2, Micros.of(now));
            setKept(statement, 3, prefix, id, now);
        });
    }

    /** @param id null for all */
    public static int discard(Statements database, String prefix, @Nullable String id, Instant now)
            throws SQLException {
        return database.update(
                "delete from inlay_jobs" + kept(id), statement -> setKept(statement, 1, prefix, id, now));
    }

    /** Deletes what is too old or too much, and returns how many. The newest stays, whatever its size. */
    static int trim(Statements database, String prefix, Retention retention, Instant now) throws SQLException {
        return database.update(
                "delete from inlay_jobs where queue = 'failed' and job_key in (select job_key from (select job_key, due_at,"
                        + " row_number() over newest as place, sum(" + SqlJobStore.ROW_BYTES
                        + ") over newest as total from inlay_jobs" + FAILED
                        + " window newest as (order by due_at desc, job_key)) ranked"
                        + " where due_at <= ? or place > ? or (place > 1 and total > ?))",
                statement -> {
                    setKept(statement, 1, prefix, null, now);
                    statement.setInt(4, retention.count());
                    statement.setLong(5, retention.bytes());
                });
    }

    private static String kept(@Nullable String id) {
        return id == null ? KEPT : KEPT + WITH_ID;
    }

    private static void setKept(Statements.Binder statement, int index, String prefix, @Nullable String id, Instant now)
            throws SQLException {
        KeyRange range = KeyRange.of(prefix);
        statement.setKey(index, range.from());
        statement.setKey(index + 1, range.to());
        statement.setLong(index + 2, Micros.of(now.minus(Retention.MAX_AGE)));
        if (id != null) {
            // PostgreSQL fails for a text with a zero byte. No id has anything but digits.
            statement.setString(index + 3, id.chars().allMatch(HexFormat::isHexDigit) ? id : "");
        }
    }

    private static Row row(Statements.Row row) throws SQLException {
        Trigger kept = JobRows.trigger(row);
        return new Row(
                FailedJobs.listed(kept, Micros.toInstant(row.getLong("due_at")), row.getBytes("data_start")),
                kept.job());
    }
}
