package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.ListedData;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.sql.Row;
import java.time.Instant;
import java.util.List;
import reactor.core.publisher.Mono;

/** Each statement is ordered as its index is, so that it reads no more rows than it returns. */
record SqlJobListing(JobRows rows, JobReader reads, StagedTasks staged) implements JobListing {

    private String stored(String key) {
        return rows.scope().stored(key);
    }

    /** Begins a statement for {@link #query}. The table follows. */
    static String select(boolean withData) {
        return "select " + JobRows.TRIGGER + ", queue, due_at, substr(data, 1, " + (withData ? ListedData.START : 0)
                + ") as data_start from ";
    }

    @Override
    public Mono<List<String>> queues(String prefix) {
        return reads.read(session ->
                rows
                        .dialect()
                        .queues(
                                session,
                                stored(prefix),
                                stored(KeyRange.of(prefix).to()))
                        .stream()
                        .map(queue -> queue.substring(rows.scope().keyPrefix().length()))
                        .toList());
    }

    @Override
    public Mono<List<Listed>> inQueue(String queue, Place from, int limit, boolean withData) {
        boolean isBackward = QueueNames.isFailed(queue);
        Instant time = from.time();
        return query(
                select(withData) + rows.dialect().byQueue() + " where queue = ? and due_at "
                        + (isBackward ? "<= ? order by due_at desc" : ">= ? order by due_at") + " limit ? offset ?",
                stored(queue),
                time != null ? Micros.of(time) : isBackward ? Long.MAX_VALUE : Long.MIN_VALUE,
                limit,
                from.skipped());
    }

    @Override
    public Mono<List<Listed>> inQueues(String prefix, int limit, boolean withData) {
        return query(
                select(withData) + rows.dialect().byQueue()
                        + " where queue >= ? and queue < ? order by queue, due_at limit ?",
                stored(prefix),
                stored(KeyRange.of(prefix).to()),
                limit);
    }

    @Override
    public Mono<List<Listed>> withPrefix(String prefix, int limit) {
        return staged.afterPromotion(
                prefix,
                query(
                        select(true) + rows.dialect().byKey() + JobRows.IN_RANGE + " order by job_key limit ?",
                        stored(prefix),
                        stored(KeyRange.of(prefix).to()),
                        limit));
    }

    Mono<List<Listed>> query(String sql, Object... parameters) {
        return reads.read(session -> session.query(sql, this::listed, parameters));
    }

    private Listed listed(Row row) {
        Trigger trigger = rows.trigger(row);
        // That queue has no prefix of a scope.
        boolean isFormer = row.require("queue", String.class).equals(QueueNames.FORMER_FAILED);
        return new Listed(
                trigger,
                isFormer ? QueueNames.FORMER_FAILED : rows.scope().key(row, "queue"),
                Micros.toInstant(row.require("due_at", Long.class)),
                ListedData.of(row.get("data_start", byte[].class), trigger.dataBytes()));
    }

    @Override
    public Mono<Long> count(String queue, int limit) {
        String sql = "select count(*) from (select due_at from "
                + rows.dialect().byQueue() + " where queue = ? order by due_at limit ?) counted";
        return reads.read(session -> session.queryFirst(sql, row -> row.require(0, Long.class), stored(queue), limit));
    }
}
