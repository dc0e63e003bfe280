package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.ListedData;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The statements with which an administrator reads and changes the failed triggers of many applications. They read a range of keys. */
public final class FailedStatements {

    private static final String ANY_ID = "*";

    private final JobScope scope;
    private final JobRows rows;
    private final String withId;
    private final String list;
    private final String first;

    /** A failed trigger, and its job without data. */
    public record Entry(FailedTrigger trigger, NamedJob job) {}

    /** @param scope one without a prefix */
    public FailedStatements(JobScope scope) {
        this.scope = scope;
        this.rows = new JobRows(scope);
        String failed = JobRows.IN_RANGE + " and (queue = '" + QueueNames.FORMER_FAILED + "' or queue like '"
                + QueueNames.failed(JobKeys.FAILED, "") + "%')";
        this.withId = failed + " and ? in ('" + ANY_ID + "', substr(job_key, length(job_key) - "
                + (FailedJobs.ID_LENGTH - 1) + "))";
        this.list = "select " + JobRows.TRIGGER + ", due_at from " + scope.jobs() + failed
                + " order by due_at desc, job_key limit ? offset ?";
        this.first = "select job_key from " + scope.jobs() + failed + " order by job_key limit 1";
    }

    public boolean exists(Session session, String prefix, String id) throws SQLException {
        return !session.query("select 1 from " + scope.jobs() + withId, row -> true, prefix, to(prefix), idOf(id))
                .isEmpty();
    }

    /** Newest first, without their data. */
    public List<Entry> list(Session session, String prefix, int skipped, int limit) throws SQLException {
        return session.query(list, this::entry, prefix, to(prefix), limit, skipped);
    }

    /** The prefix of the first application in a range that has failed triggers; null if there is none. */
    public @Nullable String firstApplication(Session session, KeyRange range) throws SQLException {
        String key = session.queryFirst(first, row -> scope.key(row, "job_key"), range.from(), range.to());
        return key == null ? null : key.substring(0, key.length() - FailedJobs.ID_LENGTH);
    }

    /** @param id null for all */
    public int retry(Session session, String prefix, @Nullable String id, Instant now) throws SQLException {
        return Math.toIntExact(session.update(
                "update " + scope.jobs() + " set queue = ?, failures = 0, due_at = ?" + withId,
                JobRows.SCHEDULED,
                Micros.of(now),
                prefix,
                to(prefix),
                idOf(id)));
    }

    /** @param id null for all */
    public int discard(Session session, String prefix, @Nullable String id) throws SQLException {
        return Math.toIntExact(rows.dialect().delete(session, withId, prefix, to(prefix), idOf(id)));
    }

    private static String to(String prefix) {
        return KeyRange.of(prefix).to();
    }

    private static String idOf(@Nullable String id) {
        // PostgreSQL fails for a string with a zero byte.
        return id == null ? ANY_ID : FailedJobs.isId(id) ? id : "";
    }

    private Entry entry(Row row) {
        Trigger kept = rows.trigger(row);
        Instant failed = Micros.toInstant(row.require("due_at", Long.class));
        return new Entry(FailedJobs.listed(kept, failed, ListedData.of(null, kept.dataBytes())), kept.job());
    }
}
