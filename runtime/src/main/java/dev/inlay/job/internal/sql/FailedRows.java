package dev.inlay.job.internal.sql;

import dev.inlay.internal.schedule.Retention;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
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
 *
 * <p>The name of that queue has no prefix of a {@link JobScope}.
 */
public final class FailedRows {

    private static final String ANY_ID = "*";

    private final JobScope scope;
    private final JobRows rows;
    private final String isClaimed;
    private final String count;
    private final String list;
    private final String first;
    private final String keptWithId;
    private final String excess;

    /** A failed trigger, and its job without data. */
    public record Entry(FailedTrigger trigger, NamedJob job) {}

    public FailedRows(JobScope scope) {
        this.scope = scope;
        this.rows = new JobRows(scope);
        String jobs = scope.jobs();
        String failed = JobRows.IN_RANGE + " and queue = 'failed'";
        String kept = failed + " and due_at > ?";
        this.keptWithId = kept + " and ? in ('" + ANY_ID + "', substr(job_key, length(job_key) - "
                + (FailedJobs.ID_LENGTH - 1) + "))";
        this.isClaimed = "select 1 from " + jobs + JobRows.ifInQueue(rows.dialect());
        this.count = "select count(*) from " + jobs + keptWithId;
        this.list = "select " + JobRows.TRIGGER + ", due_at, substr(data, 1, ?) as data_start from " + jobs + kept
                + " order by due_at desc, job_key limit ?";
        this.first = "select job_key from " + jobs + failed + " order by job_key limit 1";
        this.excess = "select job_key from (select job_key, due_at,"
                + " row_number() over newest as place, sum(" + JobRows.BYTES + ") over newest as total from " + jobs
                + failed + " window newest as (order by due_at desc, job_key)) ranked"
                + " where due_at <= ? or place > ? or (place > 1 and total > ?)";
    }

    /**
     * Copies a trigger that is in this queue, in place of an earlier one of the same registration, or under the next id while that one
     * is retried. The data stay in the database.
     */
    void keep(Session session, Trigger trigger, String queue, Instant failed, String reason) throws SQLException {
        for (long id = trigger.generation(); ; id++) {
            if (copy(session, trigger, id, queue, failed, reason) || !isClaimed(session, trigger, queue)) {
                return;
            }
        }
    }

    private boolean isClaimed(Session session, Trigger trigger, String queue) throws SQLException {
        return !session.query(isClaimed, row -> true, rows.inQueue(trigger, queue))
                .isEmpty();
    }

    /** Returns false if the trigger is not in the queue, or if a pending retry has the id. A retry that has failed keeps its own. */
    private boolean copy(Session session, Trigger trigger, long id, String queue, Instant failed, String reason)
            throws SQLException {
        String newKey = scope.stored(FailedJobs.key(trigger, id));
        Object[] parameters = rows.inQueue(
                trigger,
                queue,
                newKey,
                ThreadLocalRandom.current().nextLong(),
                Micros.of(failed),
                FailedJobs.definition(trigger, reason).toByteArray());
        return rows.dialect().copyAsFailed(session, newKey, JobKeys.isFailed(trigger.key()), parameters);
    }

    /** @param id null for all */
    public int count(Session session, String prefix, @Nullable String id, Instant now) throws SQLException {
        return session.query(
                        count, row -> row.require(0, Integer.class), from(prefix), to(prefix), expired(now), idOf(id))
                .get(0);
    }

    /** Newest first. */
    public List<Entry> list(Session session, String prefix, int limit, boolean withData, Instant now)
            throws SQLException {
        int dataBytes = withData ? FailedJobs.DATA_START : 0;
        return session.query(list, this::entry, dataBytes, from(prefix), to(prefix), expired(now), limit);
    }

    /** The prefix of the first application in a range that has failed triggers; null if there is none. */
    public @Nullable String firstApplication(Session session, KeyRange range) throws SQLException {
        String key = session.queryFirst(
                first, row -> scope.key(row, "job_key"), scope.stored(range.from()), scope.stored(range.to()));
        return key == null ? null : key.substring(0, key.length() - FailedJobs.ID_LENGTH);
    }

    /** @param id null for all */
    public int retry(Session session, String prefix, @Nullable String id, Instant now) throws SQLException {
        String queue = scope.stored(JobRows.SCHEDULED);
        return Math.toIntExact(rows.dialect()
                .update(
                        session,
                        "queue = ?, failures = 0, due_at = ?",
                        List.of(queue, Micros.of(now)),
                        keptWithId,
                        from(prefix),
                        to(prefix),
                        expired(now),
                        idOf(id)));
    }

    /** @param id null for all */
    public int discard(Session session, String prefix, @Nullable String id, Instant now) throws SQLException {
        return Math.toIntExact(
                rows.dialect().delete(session, keptWithId, from(prefix), to(prefix), expired(now), idOf(id)));
    }

    /** Deletes what is too old or too much, and returns how many. The newest stays, whatever its size. */
    int trim(Session session, String prefix, Retention retention, Instant now) throws SQLException {
        return Math.toIntExact(rows.dialect()
                .deleteFailed(
                        session, excess, from(prefix), to(prefix), expired(now), retention.count(), retention.bytes()));
    }

    private String from(String prefix) {
        return scope.stored(prefix);
    }

    private String to(String prefix) {
        return scope.stored(KeyRange.of(prefix).to());
    }

    /** The latest time of a failure that is too old. */
    private static long expired(Instant now) {
        return Micros.of(now.minus(Retention.MAX_AGE));
    }

    private static String idOf(@Nullable String id) {
        // PostgreSQL fails for a string with a zero byte. No id has anything but digits.
        return id == null ? ANY_ID : id.chars().allMatch(HexFormat::isHexDigit) ? id : "";
    }

    private Entry entry(Row row) {
        Trigger kept = rows.trigger(row);
        Instant failed = Micros.toInstant(row.require("due_at", Long.class));
        return new Entry(FailedJobs.listed(kept, failed, row.get("data_start", byte[].class)), kept.job());
    }
}
