package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import java.lang.reflect.Array;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** PostgreSQL and SQLite, which have {@code on conflict} and {@code returning}. Only PostgreSQL gets tasks from transactions. */
final class ConflictClauseDialect implements JobDialect {

    private static final String OR_REPLACE =
            " on conflict (job_key) do update set generation = excluded.generation, triggered ="
                    + " excluded.triggered, failures = excluded.failures, queue = excluded.queue, due_at = excluded.due_at, tick_at ="
                    + " excluded.tick_at, created_at = excluded.created_at, definition = excluded.definition, data = excluded.data";

    private static final String OR_KEEP = " on conflict (job_key) do nothing";
    private static final String VALUES = " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    private static final String WRITABLE_SERVER =
            PostgresProbes.SERVER_RUN + " where (" + PostgresProbes.IS_WRITABLE + ")";

    /** The conflict clause alone would wait for the transaction of the task that has the key. */
    private static final String PROMOTE = """
            with batch as materialized (select * from %1$s where queue = ? and due_at >= ? order by due_at limit %3$s for update skip locked),
            promoted as (
              insert into %1$s (%2$s)
              select left(job_key, -%4$s), generation, triggered, failures, ?, tick_at, tick_at, created_at, definition, data
              from batch where not exists (select 1 from %1$s holder where holder.job_key = left(batch.job_key, -%4$s))
              order by 1, created_at on conflict (job_key) do nothing)
            delete from %1$s where job_key = any(array(select job_key from batch))""";

    private static final String TASKS = """
             select job_key, generation, 0, 0, queue, due_at, tick_at, created_at, definition, data
            from unnest(?::text[], ?::bigint[], ?::text[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bytea[], ?::bytea[])
              as task (job_key, generation, queue, due_at, tick_at, created_at, definition, data)""";

    private static final String ROWS =
            " select * from unnest(?::text[], ?::bigint[], ?::int[], ?::int[], ?::text[], ?::bigint[],"
                    + " ?::bigint[], ?::bigint[], ?::bytea[], ?::bytea[])";

    private static final List<Class<?>> COLUMNS = List.of(
            String.class,
            Long.class,
            Integer.class,
            Integer.class,
            String.class,
            Long.class,
            Long.class,
            Long.class,
            byte[].class,
            byte[].class);

    /** Without the two counters. */
    private static final List<Class<?>> TASK_COLUMNS =
            COLUMNS.stream().filter(type -> type != Integer.class).toList();

    private final JobScope scope;
    private final String jobs;
    private final String insert;
    private final String insertAll;
    private final String skipLocked;
    private final String claim;
    private final String queues;
    private final String promote;

    ConflictClauseDialect(JobScope scope) {
        this.scope = scope;
        this.jobs = scope.jobs();
        this.insert = JobRows.insertInto(jobs);
        this.insertAll = insert + ROWS + OR_KEEP + " returning job_key";
        this.skipLocked = scope.isShared() ? " for update skip locked" : "";
        // With a join, the planner may read the whole index.
        String isDue = scope.isShared() ? "= any(array(select job_key from due))" : "in (select job_key from due)";
        this.claim = "with due as materialized (select job_key from " + jobs + ReplicaTable.ifRegistered(scope)
                + " and queue = ? and due_at between ? and ? order by due_at limit ?" + skipLocked + ") update " + jobs
                + " set queue = ? where job_key " + isDue + " returning " + JobRows.TRIGGER;
        String next = "select min(queue) from " + jobs + " where due_at >= ? and queue > ";
        this.queues = "with recursive queues(queue) as (" + next + "? and queue < ? union all select (" + next
                + "queues.queue and queue < ?) from queues where queues.queue is not null)"
                + " select queue from queues where queue is not null limit ?";
        this.promote = PROMOTE.formatted(jobs, JobRows.ALL, StagedTasks.BATCH, StagedTasks.SUFFIX_LENGTH);
    }

    @Override
    public String byKey() {
        return jobs;
    }

    @Override
    public String byQueue() {
        return jobs;
    }

    /** The index of the queues has a dead entry for each recent claim. */
    @Override
    public String queueFilter() {
        return " and queue || '' = ?";
    }

    @Override
    public String insertIfAbsent() {
        return insert + VALUES + OR_KEEP;
    }

    @Override
    public JobUpdate.@Nullable Combined insertAllIfAbsent() {
        return scope.isShared() ? this::insertAll : null;
    }

    /** Of two rows with one key, the first is inserted. */
    private long[] insertAll(Session session, List<@Nullable Object[]> rows) throws SQLException {
        Set<String> inserted =
                new HashSet<>(session.query(insertAll, row -> row.require(0, String.class), columns(rows, COLUMNS)));
        return rows.stream()
                .mapToLong(row -> inserted.remove((String) row[0]) ? 1 : 0)
                .toArray();
    }

    @Override
    public String insertUnlessVisible() {
        return insert + " select ?, ?, ?, ?, ?, ?, ?, ?, ?, ? where not exists (select 1 from " + jobs
                + " where job_key = ?)" + OR_KEEP;
    }

    @Override
    public String upsert() {
        return insert + VALUES + OR_REPLACE;
    }

    @Override
    public String upsertReplica() {
        return "insert into " + scope.replicas() + " (id, run, address, renewals) values (?, ?, ?, 0) on conflict (id)"
                + " do update set run = excluded.run, address = excluded.address, renewals = 0";
    }

    @Override
    public boolean copyAsFailed(Session session, FailedCopy copy, Object[] parameters) throws SQLException {
        String sql = insert + " select ?, ?, 0, failures + 1, ?, ?, tick_at, created_at, ?, data from " + jobs
                + JobRows.ifInQueue(this) + OR_REPLACE;
        String ifSame = " where " + jobs + ".queue = excluded.queue and " + jobs + ".created_at = excluded.created_at";
        return session.update(copy.replacesAny() ? sql : sql + ifSame, parameters) > 0;
    }

    @Override
    public <T> List<T> claim(Session session, Function<Row, T> read, Claim claim) throws SQLException {
        return session.query(
                this.claim,
                read,
                claim.replica(),
                claim.run(),
                claim.queue(),
                claim.earliestDue(),
                claim.latestDue(),
                claim.limit(),
                claim.newQueue());
    }

    @Override
    public long moveUnlocked(Session session, String queue, String newQueue) throws SQLException {
        String keys = "(select job_key from " + jobs + " where queue = ?" + skipLocked + ")";
        return session.update(
                "update " + jobs + " set queue = ? where job_key "
                        + (scope.isShared() ? "= any(array" + keys + ")" : "in " + keys),
                newQueue,
                queue);
    }

    @Override
    public void evict(Session session, Object... parameters) throws SQLException {
        session.update(
                "delete from " + scope.replicas() + " where id in (select id from " + scope.replicas()
                        + " where id = ? and run = ? and renewals = ?" + skipLocked + ")",
                parameters);
    }

    @Override
    public List<String> queues(Session session, String after, String before, long floor, int limit)
            throws SQLException {
        return session.query(queues, row -> row.require(0, String.class), floor, after, before, floor, before, limit);
    }

    @Override
    public String writableServer(Session session) throws SQLException {
        if (!scope.isShared()) {
            return "";
        }
        String run = session.queryFirst(WRITABLE_SERVER, row -> row.require(0, String.class));
        if (run == null) {
            throw new SQLException(PostgresProbes.READ_ONLY_REASON, PostgresProbes.READ_ONLY);
        }
        return run;
    }

    @Override
    public long delete(Session session, String condition, Object... parameters) throws SQLException {
        return session.update("delete from " + jobs + condition, parameters);
    }

    @Override
    public Mono<Long> deleteRange(JobWriter writes, String from, String to) {
        return writes.update(new JobUpdate("delete from " + jobs + JobRows.IN_RANGE, () -> new Object[] {from, to}));
    }

    @Override
    public Mono<Long> promote(JobWriter writes, Supplier<Promotion> promotion) {
        return writes.update(new JobUpdate(promote, () -> {
            Promotion next = promotion.get();
            return new Object[] {next.stagedQueue(), next.floor(), next.newQueue()};
        }));
    }

    /** One row is cheaper for the driver and the planner than arrays. */
    @Override
    public JobUpdate insertTasks(String table, List<Object[]> rows) {
        return rows.size() == 1
                ? new JobUpdate(JobRows.insertInto(table) + " values " + JobRows.TASK_VALUES, () -> rows.get(0))
                : new JobUpdate(JobRows.insertInto(table) + TASKS, () -> columns(rows, TASK_COLUMNS));
    }

    private static Object[] columns(List<? extends @Nullable Object[]> rows, List<Class<?>> types) {
        Object[] columns = new Object[types.size()];
        for (int column = 0; column < columns.length; column++) {
            @Nullable Object[] values = (Object[]) Array.newInstance(types.get(column), rows.size());
            for (int index = 0; index < values.length; index++) {
                @Nullable Object[] row = rows.get(index);
                values[index] = row[column];
            }
            columns[column] = values;
        }
        return columns;
    }
}
