package dev.inlay.internal.job.store.sql;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.ListTooLongException;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The statements that store, read and delete jobs by their keys, in whichever queue they are. */
public final class JobStatements {

    private final JobScope scope;
    private final JobRows rows;
    private final String create;
    private final String createUnlessVisible;
    private final String replace;
    private final String get;
    private final String getWithProgress;
    private final String find;
    private final String size;
    private final String list;
    private final String page;
    private final String delete;
    private final String deleteUnchanged;

    public JobStatements(JobScope scope) {
        this.scope = scope;
        this.rows = new JobRows(scope);
        String withKey = " from " + scope.jobs() + " where job_key = ?";
        String inRange = " from " + scope.jobs() + JobRows.IN_RANGE;
        this.create = rows.dialect().insertIfAbsent();
        this.createUnlessVisible = rows.dialect().insertUnlessVisible();
        this.replace = rows.dialect().upsert();
        this.get = "select " + JobRows.JOB + withKey;
        this.getWithProgress = "select " + JobRows.TRIGGER + ", data" + withKey;
        this.find = "select " + JobRows.TRIGGER + ", queue, due_at" + withKey;
        this.size = "select coalesce(sum(" + JobRows.BYTES + "), 0)" + inRange;
        this.list = "select " + JobRows.JOB + inRange + " order by job_key";
        this.page = "select " + JobRows.TRIGGER + " from " + scope.jobs()
                + " where job_key > ? and job_key < ? order by job_key limit ?";
        this.delete = "delete" + withKey;
        this.deleteUnchanged = "delete from " + scope.jobs() + JobRows.ifInQueue(rows.dialect());
    }

    JobUpdate create(Trigger first, Supplier<String> queue, @Nullable Any data, boolean overwrite) {
        return new JobUpdate(
                overwrite ? replace : create,
                () -> rows.values(first, queue.get(), data),
                overwrite ? null : rows.dialect().insertAllIfAbsent());
    }

    /** Keeps an existing job, and does not wait for a transaction that is changing that job. */
    JobUpdate createWithoutWaiting(Trigger first, Supplier<String> queue, @Nullable Any data) {
        return new JobUpdate(
                createUnlessVisible,
                () -> Stream.concat(
                                Arrays.stream(rows.values(first, queue.get(), data)),
                                Stream.of(scope.stored(first.key())))
                        .toArray());
    }

    /** Schedules jobs with their progress, in place of those with the same keys. */
    public <T> long[] restore(
            Session session, List<T> jobs, Function<T, Trigger> trigger, Function<T, @Nullable Any> data)
            throws SQLException {
        List<@Nullable Object[]> values = new ArrayList<>(jobs.size());
        jobs.forEach(job -> values.add(rows.values(trigger.apply(job), JobRows.SCHEDULED, data.apply(job))));
        return session.batch(replace, values);
    }

    @Nullable NamedJob get(Session session, String key) throws SQLException {
        return session.queryFirst(get, JobRows::job, scope.stored(key));
    }

    /** @param combine gets the job with its progress, and its data or null */
    public <T> Optional<T> getWithProgress(Session session, String key, BiFunction<Trigger, @Nullable Any, T> combine)
            throws SQLException {
        return Optional.ofNullable(session.queryFirst(
                getWithProgress, row -> combine.apply(rows.trigger(row), JobRows.data(row)), scope.stored(key)));
    }

    /** The job can move after the query, so the deletion repeats the condition. */
    boolean deleteUnchanged(Session session, QueuedJob found) throws SQLException {
        Trigger trigger = found.trigger();
        Optional<String> queue = session
                .query(
                        find,
                        row -> queued(row).isAsFarAs(found)
                                ? Optional.of(scope.key(row, "queue"))
                                : Optional.<String>empty(),
                        scope.stored(trigger.key()))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
        return queue.isPresent() && session.update(deleteUnchanged, rows.inQueue(trigger, queue.get())) > 0;
    }

    @Nullable QueuedJob find(Session session, String key) throws SQLException {
        return session.queryFirst(find, this::queued, scope.stored(key));
    }

    private QueuedJob queued(Row row) {
        return new QueuedJob(
                rows.trigger(row),
                QueueNames.placeOf(scope.key(row, "queue")),
                Micros.toInstant(row.require("due_at", Long.class)));
    }

    List<NamedJob> list(Session session, String prefix) throws SQLException {
        List<KeyRange> ranges = KeyRange.withoutTasks(prefix);
        long bytes = 0;
        for (KeyRange range : ranges) {
            bytes += session.query(size, row -> row.require(0, Long.class), bounds(range))
                    .get(0);
        }
        if (bytes > ListTooLongException.MAX_BYTES) {
            throw new ListTooLongException(bytes, ListTooLongException.MAX_BYTES);
        }
        List<NamedJob> found = new ArrayList<>();
        for (KeyRange range : ranges) {
            found.addAll(session.query(list, JobRows::job, bounds(range)));
        }
        return found;
    }

    /** The first jobs between two keys, in the order of their keys. */
    public List<Trigger> page(Session session, String after, String before, int limit) throws SQLException {
        return session.query(page, rows::trigger, scope.stored(after), scope.stored(before), limit);
    }

    public JobUpdate delete(String key) {
        return new JobUpdate(delete, () -> new Object[] {scope.stored(key)});
    }

    public long deleteAll(Session session, String prefix) throws SQLException {
        return rows.dialect().delete(session, JobRows.IN_RANGE, bounds(KeyRange.of(prefix)));
    }

    Mono<Long> deleteAll(JobWriter writes, String prefix) {
        KeyRange range = KeyRange.of(prefix);
        return rows.dialect().deleteRange(writes, scope.stored(range.from()), scope.stored(range.to()));
    }

    private Object[] bounds(KeyRange range) {
        return new Object[] {scope.stored(range.from()), scope.stored(range.to())};
    }
}
