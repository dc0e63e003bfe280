package dev.inlay.internal.job.store.sql;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;

/** Copies a claimed trigger whose attempts are used up into the queue of the failed triggers of its method; see {@link FailedJobs}. */
record FailedRows(JobRows rows) {

    /**
     * Copies a trigger that is in this queue, in place of an earlier one of the same registration, or under the next id while that one
     * is retried. The data stay in the database. Returns false if the trigger is not in the queue.
     */
    boolean keep(Session session, Trigger trigger, String queue, Instant failed, String report) throws SQLException {
        for (long number = FailedJobs.firstNumber(trigger); ; number++) {
            boolean isCopied = copy(session, trigger, number, queue, failed, report);
            if (isCopied || !isClaimed(session, trigger, queue)) {
                return isCopied;
            }
        }
    }

    /** For a failed trigger that has no row to be copied from. Changes no row if its key is taken. */
    JobUpdate insert(Trigger kept, Any data, Instant failed) {
        return new JobUpdate(
                rows.dialect().insertIfAbsent(), () -> rows.values(kept, FailedJobs.queueOf(kept), failed, data));
    }

    private boolean isClaimed(Session session, Trigger trigger, String queue) throws SQLException {
        String sql = "select 1 from " + rows.scope().jobs() + JobRows.ifInQueue(rows.dialect());
        return !session.query(sql, row -> true, rows.inQueue(trigger, queue)).isEmpty();
    }

    /** Returns false if the trigger is not in the queue, or if the id is taken. A retry that has failed keeps its own. */
    private boolean copy(Session session, Trigger trigger, long number, String queue, Instant failed, String report)
            throws SQLException {
        JobDialect.FailedCopy copy = new JobDialect.FailedCopy(
                rows.scope().stored(FailedJobs.key(trigger, number)),
                rows.scope().stored(FailedJobs.queueOf(trigger)),
                Micros.of(trigger.progress().created()),
                JobKeys.isFailed(trigger.key()));
        Object[] parameters = rows.inQueue(
                trigger,
                queue,
                copy.key(),
                ThreadLocalRandom.current().nextLong(),
                copy.queue(),
                Micros.of(failed),
                FailedJobs.definition(trigger, report).toByteArray());
        return rows.dialect().copyAsFailed(session, copy, parameters);
    }
}
