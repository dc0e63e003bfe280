package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.store.FailedQueues;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.QueueNames;
import java.time.Instant;
import java.util.List;
import reactor.core.publisher.Mono;

/** Each change names one row by its key. The writer sends those of a page together. */
record SqlFailedQueues(JobScope scope, JobDialect dialect, JobWriter writes, SqlJobListing listing)
        implements FailedQueues {

    /** All applications share that queue. No index serves the condition on the key, so the planner does not read all keys of one. */
    @Override
    public Mono<List<JobListing.Listed>> former(String prefix, int limit) {
        return listing.query(
                SqlJobListing.select(false) + dialect.byQueue()
                        + " where queue = ? and substr(job_key, 1, length(?)) = ? order by due_at limit ?",
                QueueNames.FORMER_FAILED,
                scope.stored(prefix),
                scope.stored(prefix),
                limit);
    }

    @Override
    public Mono<Boolean> adopt(JobListing.Listed former, String queue) {
        return change(
                "update " + scope.jobs() + " set queue = ?" + ifInQueue(),
                scope.stored(queue),
                scope.stored(former.trigger().key()),
                QueueNames.FORMER_FAILED);
    }

    @Override
    public Mono<List<String>> oldest(String queue, Instant until, int limit) {
        String sql =
                "select job_key from " + dialect.byQueue() + " where queue = ? and due_at <= ? order by due_at limit ?";
        return listing.reads()
                .read(session -> session.query(
                        sql, row -> scope.key(row, "job_key"), scope.stored(queue), Micros.of(until), limit));
    }

    @Override
    public Mono<Boolean> retry(String queue, String key, Instant now) {
        return change(
                "update " + scope.jobs() + " set queue = ?, failures = 0, due_at = ?" + ifInQueue(),
                scope.stored(JobRows.SCHEDULED),
                Micros.of(now),
                scope.stored(key),
                scope.stored(queue));
    }

    @Override
    public Mono<Boolean> discard(String queue, String key, Instant until) {
        return change(
                "delete from " + scope.jobs() + ifInQueue() + " and due_at <= ?",
                scope.stored(key),
                scope.stored(queue),
                Micros.of(until));
    }

    private String ifInQueue() {
        return " where job_key = ?" + dialect.queueFilter();
    }

    private Mono<Boolean> change(String sql, Object... parameters) {
        return writes.update(new JobUpdate(sql, () -> parameters)).map(changed -> changed > 0);
    }
}
