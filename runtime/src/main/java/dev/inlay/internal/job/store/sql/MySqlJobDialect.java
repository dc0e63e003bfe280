package dev.inlay.internal.job.store.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.MySqlRows;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/**
 * MySQL and MariaDB, in sessions with the isolation level read committed.
 *
 * <p>InnoDB locks each row that a change reads, and MariaDB also the first row after a range. That row can be a task in an open transaction
 * of the application, for which all writes of this replica would then wait. So a change of several rows first reads their keys without
 * locks, and names its index, since the planner would scan a small table.
 */
record MySqlJobDialect(JobScope scope) implements JobDialect {

    /** An index entry has 3,072 bytes. The rest is for the suffix of a staged task, and for what precedes a target in a queue's name. */
    private static final int MAX_KEY_BYTES = 2_700;

    /** Not {@code values}: a driver would merge such inserts of a batch, and could not count the rows of each. */
    private static final String VALUES = " select ?, ?, ?, ?, ?, ?, ?, ?, ?, ?";

    private static final String OR_REPLACE = Arrays.stream(JobRows.ALL.split(", "))
            .skip(1)
            .map(column -> column + " = values(" + column + ")")
            .collect(Collectors.joining(", ", " on duplicate key update ", ""));

    private static final String SKIP_LOCKED = " for update skip locked";

    @Override
    public String byKey() {
        return scope.jobs() + " force index (primary)";
    }

    @Override
    public String byQueue() {
        return scope.jobs() + " force index (by_queue)";
    }

    @Override
    public String queueFilter() {
        return " and concat(queue) = ?";
    }

    /** The server would cut the key, in {@code insert ignore} and in a session of the application that is not strict. */
    @Override
    public void checkKey(String key) {
        MySqlKeys.checkLength("the name of the job, with its application and actor,", key, MAX_KEY_BYTES);
    }

    private String insertIgnore() {
        return "insert ignore into " + scope.jobs() + " (" + JobRows.ALL + ")";
    }

    @Override
    public String insertIfAbsent() {
        return insertIgnore() + VALUES;
    }

    @Override
    public String insertUnlessVisible() {
        return insertIfAbsent() + " from dual where not exists (select 1 from " + scope.jobs() + " where job_key = ?)";
    }

    @Override
    public String upsert() {
        return JobRows.insertInto(scope.jobs()) + VALUES + OR_REPLACE;
    }

    @Override
    public String upsertReplica() {
        return "insert into " + scope.replicas() + " (id, run, address, renewals) values (?, ?, ?, 0)"
                + " on duplicate key update run = values(run), address = values(address), renewals = 0";
    }

    /** The source's columns have other names, because those of the table would be ambiguous in the assignments. */
    @Override
    public boolean copyAsFailed(Session session, FailedCopy copy, Object[] parameters) throws SQLException {
        String isTaken = "select queue <> ? or created_at <> ? from " + scope.jobs() + " where job_key = ? for update";
        if (!copy.replacesAny()
                && Boolean.TRUE.equals(session.queryFirst(
                        isTaken, row -> row.require(0, Boolean.class), copy.queue(), copy.created(), copy.key()))) {
            return false;
        }
        String sql = JobRows.insertInto(scope.jobs())
                + " select ?, ?, 0, attempts, ?, ?, tick, created, ?, payload from (select failures + 1 as attempts,"
                + " tick_at as tick, created_at as created, data as payload from " + scope.jobs()
                + JobRows.ifInQueue(this) + ") original" + OR_REPLACE;
        return session.update(sql, parameters) > 0;
    }

    @Override
    public <T> List<T> claim(Session session, Function<Row, T> read, Claim claim) throws SQLException {
        List<Object> keys = new ArrayList<>();
        List<T> claimed = session.query(
                "select " + JobRows.TRIGGER + " from " + byQueue() + ReplicaTable.ifRegistered(scope)
                        + " and queue = ? and due_at between ? and ? order by due_at limit ?" + SKIP_LOCKED,
                row -> {
                    keys.add(row.require("job_key", String.class));
                    return read.apply(row);
                },
                claim.replica(),
                claim.run(),
                claim.queue(),
                claim.earliestDue(),
                claim.latestDue(),
                claim.limit());
        inChunks(keys, some -> update(session, "queue = ? where true", List.of(claim.newQueue()), some));
        return claimed;
    }

    @Override
    public long moveUnlocked(Session session, String queue, String newQueue) throws SQLException {
        List<Object> keys = session.query(
                "select job_key from " + byQueue() + " where queue = ?" + SKIP_LOCKED, MySqlJobDialect::text, queue);
        return inChunks(keys, some -> update(session, "queue = ? where true", List.of(newQueue), some));
    }

    @Override
    public void evict(Session session, Object... parameters) throws SQLException {
        String row = " from " + scope.replicas() + " where id = ? and run = ? and renewals = ?";
        session.transaction(open -> open.query("select 1" + row + SKIP_LOCKED, found -> true, parameters)
                        .isEmpty()
                ? 0
                : open.update("delete" + row, parameters));
    }

    /** A statement for each queue: a recursive query or {@code distinct} may read the entries of all jobs. */
    @Override
    public List<String> queues(Session session, String after, String before, long floor, int limit)
            throws SQLException {
        String next = "select queue from " + byQueue()
                + " where queue > ? and queue < ? and due_at >= ? order by queue limit 1";
        List<String> queues = new ArrayList<>();
        for (String queue = after;
                queues.size() < limit
                        && (queue = session.queryFirst(next, MySqlJobDialect::text, queue, before, floor)) != null; ) {
            queues.add(queue);
        }
        return queues;
    }

    private static String text(Row row) {
        return row.require(0, String.class);
    }

    @Override
    public String writableServer(Session session) throws SQLException {
        String run = session.queryFirst(
                "select " + MySqlProbes.SERVER_COUNTER + " from dual where " + MySqlProbes.IS_WRITABLE,
                MySqlJobDialect::text);
        if (run == null) {
            throw MySqlProbes.readOnly();
        }
        return run;
    }

    @Override
    public boolean isSameRun(String earlier, String later) {
        return MySqlProbes.isSameRun(earlier, later);
    }

    @Override
    public long delete(Session session, String condition, Object... parameters) throws SQLException {
        return jobsWhere(condition, parameters).delete(session, Long.MAX_VALUE);
    }

    private MySqlRows jobsWhere(String condition, Object... parameters) {
        return new MySqlRows(scope.jobs(), "job_key", condition, Arrays.asList(parameters));
    }

    @Override
    public Mono<Long> deleteRange(JobWriter writes, String from, String to) {
        return writes.transaction(session -> delete(session, JobRows.IN_RANGE, from, to));
    }

    /** @param change assignments and a condition */
    private long update(Session session, String change, List<Object> parameters, List<Object> keys)
            throws SQLException {
        return session.update(
                "update " + byKey() + " set " + change + " and job_key in " + MySqlKeys.markers(keys.size()),
                Stream.concat(parameters.stream(), keys.stream()).toArray());
    }

    private static long inChunks(List<Object> keys, MySqlRows.Change change) throws SQLException {
        long changed = 0;
        for (int from = 0; from < keys.size(); from += MySqlRows.PAGE_ROWS) {
            changed += change.of(keys.subList(from, Math.min(from + MySqlRows.PAGE_ROWS, keys.size())));
        }
        return changed;
    }

    @Override
    public Mono<Long> promote(JobWriter writes, Supplier<Promotion> promotion) {
        return writes.transaction(session -> promote(session, promotion.get()));
    }

    private long promote(Session session, Promotion promotion) throws SQLException {
        List<Object> keys = session.query(
                "select job_key from " + byQueue() + " where queue = ? and due_at >= ? order by due_at limit "
                        + StagedTasks.BATCH + SKIP_LOCKED,
                MySqlJobDialect::text,
                promotion.stagedQueue(),
                promotion.floor());
        if (keys.isEmpty()) {
            return 0;
        }
        session.update(
                insertIgnore() + " select left(job_key, length(job_key) - " + StagedTasks.SUFFIX_LENGTH
                        + "), generation, triggered, failures, ?, tick_at, tick_at, created_at, definition, data from "
                        + scope.jobs() + " staged force index (primary) where job_key in "
                        + MySqlKeys.markers(keys.size())
                        // The insert alone would wait for the transaction of the task that has the key.
                        + " and not exists (select 1 from " + scope.jobs() + " holder where holder.job_key ="
                        + " left(staged.job_key, length(staged.job_key) - " + StagedTasks.SUFFIX_LENGTH
                        + ")) order by created_at",
                Stream.concat(Stream.of(promotion.newQueue()), keys.stream()).toArray());
        return jobsWhere("").deleteAmong(session, keys);
    }

    /** Texts are sent as bytes, because the application's connection may have another character set. */
    @Override
    public Object[] forApplication(Object[] parameters) {
        return Arrays.stream(parameters)
                .map(value -> value instanceof String text ? text.getBytes(UTF_8) : value)
                .toArray();
    }

    @Override
    public JobUpdate insertTasks(String table, List<Object[]> rows) {
        return new JobUpdate(
                JobRows.insertInto(table) + " values "
                        + String.join(", ", Collections.nCopies(rows.size(), JobRows.TASK_VALUES)),
                () -> forApplication(rows.stream().flatMap(Arrays::stream).toArray()));
    }
}
