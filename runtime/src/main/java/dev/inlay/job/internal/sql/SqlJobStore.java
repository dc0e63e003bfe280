package dev.inlay.job.internal.sql;

import com.google.protobuf.Any;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Retention;
import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.job.internal.store.FailedJobs;
import dev.inlay.job.internal.store.FailedTriggerStore;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.store.ListTooLongException;
import dev.inlay.job.internal.store.Replica;
import dev.inlay.job.internal.trigger.Micros;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.time.BlockingThreads;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Jobs in the {@link JobTables}. Each of its sessions has a thread: one for writes, one for the data of triggers, and one for other reads,
 * so that none of them delays the others.
 */
public class SqlJobStore implements JobStore, AutoCloseable {

    public static final String SCHEDULED = "scheduled";
    static final String AFTER_ALL_KEYS = Character.toString(Character.MAX_CODE_POINT);
    private static final String TARGET = "target:";

    /** When to look again for jobs that another replica is claiming. */
    private static final Duration CLAIM_DELAY = Duration.ofMillis(20);

    static final String INTO = "insert into inlay_jobs (job_key, generation, triggered, failures, queue, due_at,"
            + " tick_at, created_at, definition, data)";
    private static final String INSERT = INTO + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String CREATE = INSERT + " on conflict (job_key) do nothing";
    static final String OR_REPLACE =
            " on conflict (job_key) do update set generation = excluded.generation, triggered ="
                    + " excluded.triggered, failures = excluded.failures, queue = excluded.queue, due_at = excluded.due_at, tick_at ="
                    + " excluded.tick_at, created_at = excluded.created_at, definition = excluded.definition, data = excluded.data";
    public static final String REPLACE = INSERT + OR_REPLACE;
    private static final String SAME_TRIGGER =
            " where job_key = ? and generation = ? and triggered = ? and failures = ?";
    static final String CLAIMED = SAME_TRIGGER + " and queue = ?";
    private static final String END = "delete from inlay_jobs" + CLAIMED;
    private static final String CONTINUE =
            "update inlay_jobs set queue = ?, due_at = ?, tick_at = ?, triggered = ?, failures = ?" + CLAIMED;
    private static final int LOAD_BATCH = 32;
    private static final String IN_BATCH = " in (?" + ", ?".repeat(LOAD_BATCH - 1) + ")";

    /** Not the data of a job that has replaced the claimed one: they can be much larger than expected. */
    private static final String LOAD = "select " + JobRows.CLAIMED + " from inlay_jobs where "
            + ReplicaTable.IS_REGISTERED + " and queue = ? and job_key" + IN_BATCH + " and generation" + IN_BATCH;

    public static final String IN_RANGE = " where job_key >= ? and job_key < ?";

    /** With what each job needs apart from its content. */
    static final String ROW_BYTES = "200 + length(definition) + coalesce(length(data), 0)";

    private static final String SIZE = "select coalesce(sum(" + ROW_BYTES + "), 0) as total from inlay_jobs";

    private final boolean isPostgres;
    private final Scheduler writer = BlockingThreads.create(1, "scheduler-write");
    private final Scheduler loader;
    private final Scheduler reader = BlockingThreads.create(1, "scheduler-read");
    private final SqlSession writeConnection;
    private final SqlSession loadConnection;
    private final SqlSession readConnection;
    private final JobWriter writes;
    private final ReplicaTable replicas;
    private final FailedTriggerStore failed;

    /** The run of the database server at the latest join or renewal. */
    private volatile String server = "";

    private volatile boolean hasOtherServer;

    /**
     * Creates the store without connecting it.
     *
     * @param isPostgres false for SQLite
     * @param load can be the session for other reads
     */
    public SqlJobStore(boolean isPostgres, SqlSession write, SqlSession load, SqlSession read) {
        this.isPostgres = isPostgres;
        this.writeConnection = write;
        this.loadConnection = load;
        this.readConnection = read;
        this.loader = load.equals(read) ? reader : BlockingThreads.create(1, "scheduler-load");
        this.writes = new JobWriter(write, writer);
        this.replicas = new ReplicaTable();
        this.failed = new SqlFailedTriggers(writes, this::read);
    }

    /** Whether several replicas can share the database. */
    public boolean isShared() {
        return isPostgres;
    }

    @Override
    public Mono<Replica> join(String id, String address) {
        return onWritableServer(database -> replicas.join(database, id, address))
                .doOnNext(joined -> hasOtherServer = false);
    }

    @Override
    public Mono<List<Replica>> renew() {
        return onWritableServer(replicas::renew);
    }

    private <T> Mono<T> onWritableServer(SqlSession.Work<T> work) {
        return writes.transaction(database -> Map.entry(writableServer(database), work.run(database)))
                .map(result -> {
                    hasOtherServer = !result.getKey().equals(server);
                    server = result.getKey();
                    if (hasOtherServer) {
                        // They may still read from a former primary, where the claimed jobs are missing.
                        loadConnection.retire();
                        readConnection.retire();
                    }
                    return result.getValue();
                });
    }

    /** Fails on a read-only server, which a single replica without due jobs would not notice: it writes nothing. */
    private String writableServer(Statements database) throws SQLException {
        if (!isPostgres) {
            return "";
        }
        List<String> run = database.query(
                PostgresProbes.SERVER_RUN + " as run where (" + PostgresProbes.IS_WRITABLE + ")",
                none -> {},
                row -> row.getString("run"));
        if (run.isEmpty()) {
            throw new SQLException(PostgresProbes.READ_ONLY_REASON, PostgresProbes.READ_ONLY);
        }
        return run.get(0);
    }

    @Override
    public boolean mayHaveLostWrites() {
        return hasOtherServer;
    }

    @Override
    public Mono<Void> expel(Replica replica) {
        return writes.transaction(database -> replicas.expel(database, replica)).then();
    }

    @Override
    public Mono<Void> leave() {
        return writes.transaction(replicas::leave).then();
    }

    @Override
    public Mono<Boolean> create(Trigger first, boolean isDue, @Nullable Any data, boolean overwrite) {
        return writes.update(
                        overwrite ? REPLACE : CREATE,
                        data == null ? 0 : data.getSerializedSize(),
                        statement -> JobRows.setRow(statement, first, isDue ? replicas.ownQueue() : SCHEDULED, data))
                .map(changed -> changed > 0);
    }

    @Override
    public Mono<NamedJob> get(String key) {
        return read(database -> database.query(
                        "select " + JobRows.JOB + " from inlay_jobs where job_key = ?",
                        statement -> statement.setKey(1, key),
                        JobRows::job))
                .flatMap(jobs -> Mono.justOrEmpty(jobs.stream().findFirst()));
    }

    @Override
    public Mono<List<NamedJob>> list(String prefix) {
        Statements.Parameters range = statement -> setRange(statement, prefix);
        return read(database -> {
            long size = database.query(SIZE + IN_RANGE, range, row -> row.getLong("total"))
                    .get(0);
            if (size > ListTooLongException.MAX_BYTES) {
                throw new ListTooLongException(size, ListTooLongException.MAX_BYTES);
            }
            return database.query(
                    "select " + JobRows.JOB + " from inlay_jobs" + IN_RANGE + " order by job_key", range, JobRows::job);
        });
    }

    @Override
    public Mono<Void> delete(String key) {
        return writes.update("delete from inlay_jobs where job_key = ?", statement -> statement.setKey(1, key))
                .then();
    }

    @Override
    public Mono<Void> deleteAll(String prefix) {
        return writes.update("delete from inlay_jobs" + IN_RANGE, statement -> setRange(statement, prefix))
                .then();
    }

    public static void setRange(Statements.Binder statement, String prefix) throws SQLException {
        KeyRange range = KeyRange.of(prefix);
        statement.setKey(1, range.from());
        statement.setKey(2, range.to());
    }

    @Override
    public Mono<Claimed> claimDue(Instant now, int limit) {
        return writes.transaction(database -> {
            Instant next = nextDue(database);
            if (next == null || next.isAfter(now)) {
                return new Claimed(List.of(), next);
            }
            List<Trigger> triggers = claim(database, SCHEDULED, now, limit);
            next = nextDue(database);
            boolean areLocked = triggers.size() < limit && next != null && !next.isAfter(now);
            return new Claimed(triggers, areLocked ? now.plus(CLAIM_DELAY) : next);
        });
    }

    private static @Nullable Instant nextDue(Statements database) throws SQLException {
        List<Long> next = database.query(
                "select due_at from inlay_jobs where queue = ? order by due_at limit 1",
                statement -> statement.setKey(1, SCHEDULED),
                row -> row.getLong("due_at"));
        return next.isEmpty() ? null : Micros.toInstant(next.get(0));
    }

    @Override
    public Mono<List<Trigger>> claimed() {
        return writes.transaction(database -> database
                .query(
                        "select " + JobRows.TRIGGER + " from inlay_jobs where queue = ?",
                        statement -> statement.setKey(1, replicas.ownQueue()),
                        JobRows.ifReadable(JobRows::trigger))
                .stream()
                .flatMap(row -> row)
                .toList());
    }

    @Override
    public Mono<List<Trigger>> scan(String after, int limit) {
        return read(database -> database.query(
                "select " + JobRows.TRIGGER
                        + " from inlay_jobs where job_key > ? and job_key < ? order by job_key limit ?",
                statement -> {
                    statement.setKey(1, after);
                    statement.setKey(2, AFTER_ALL_KEYS);
                    statement.setInt(3, limit);
                },
                JobRows::trigger));
    }

    @Override
    public Mono<List<Trigger>> claimParked(String target, int limit) {
        return writes.transaction(database -> claim(database, TARGET + target, null, limit));
    }

    /** @param latest the latest due time; null for any */
    private List<Trigger> claim(Statements database, String queue, @Nullable Instant latest, int limit)
            throws SQLException {
        String sql = "with due as materialized (select job_key from inlay_jobs where " + ReplicaTable.IS_REGISTERED
                + " and queue = ? and due_at <= ? order by due_at limit ?"
                + (isPostgres ? " for update skip locked" : "")
                + ") update inlay_jobs set queue = ? where job_key in (select job_key from due) returning "
                + JobRows.TRIGGER;
        List<Stream<Trigger>> rows = database.query(
                sql,
                statement -> {
                    replicas.setSelf(statement);
                    statement.setKey(3, queue);
                    statement.setLong(4, latest == null ? Long.MAX_VALUE : Micros.of(latest));
                    statement.setInt(5, limit);
                    statement.setKey(6, replicas.ownQueue());
                },
                JobRows.ifReadable(JobRows::trigger));
        return rows.stream()
                .flatMap(row -> row)
                .sorted(Comparator.comparing(trigger -> trigger.progress().due()))
                .toList();
    }

    @Override
    public Mono<List<String>> parkedTargets() {
        return read(database -> ReplicaTable.queues(database, TARGET).stream()
                .map(queue -> queue.substring(TARGET.length()))
                .toList());
    }

    @Override
    public Mono<Void> park(Trigger trigger) {
        return writes.update("update inlay_jobs set queue = ?" + CLAIMED, statement -> {
                    statement.setKey(1, TARGET + trigger.target());
                    JobRows.setTrigger(statement, 2, trigger);
                    statement.setKey(6, replicas.ownQueue());
                })
                .then();
    }

    @Override
    public Mono<List<Optional<Any>>> load(List<Trigger> triggers) {
        return call(loader, loadConnection, database -> {
            List<Optional<Any>> data = new ArrayList<>(triggers.size());
            for (int from = 0; from < triggers.size(); from += LOAD_BATCH) {
                List<Trigger> batch = triggers.subList(from, Math.min(from + LOAD_BATCH, triggers.size()));
                List<JobRows.Claimed> claimed = claimed(database, batch);
                batch.forEach(trigger -> data.add(claimed.stream()
                        .filter(row -> row.isFor(trigger))
                        .map(JobRows.Claimed::data)
                        .findFirst()));
            }
            return data;
        });
    }

    private List<JobRows.Claimed> claimed(Statements database, List<Trigger> triggers) throws SQLException {
        // The statement is always the same, so that it is only compiled once. Repeated keys change nothing.
        Statements.Parameters keys = statement -> {
            replicas.setSelf(statement);
            statement.setKey(3, replicas.ownQueue());
            for (int i = 0; i < LOAD_BATCH; i++) {
                Trigger trigger = triggers.get(Math.min(i, triggers.size() - 1));
                statement.setKey(i + 4, trigger.key());
                statement.setLong(i + 4 + LOAD_BATCH, trigger.generation());
            }
        };
        return database.query(LOAD, keys, JobRows.ifReadable(JobRows::claimed)).stream()
                .flatMap(row -> row)
                .toList();
    }

    @Override
    public Mono<Void> finish(Trigger trigger, @Nullable NextAttempt next) {
        return writes.update(next == null ? END : CONTINUE, statement -> setFinish(statement, trigger, next))
                .then();
    }

    @Override
    public Mono<Void> fail(Trigger trigger, @Nullable NextAttempt next, Instant now, String reason) {
        return writes.transaction(database -> {
                    FailedRows.keep(database, trigger, replicas.ownQueue(), now, reason);
                    return database.update(
                            next == null ? END : CONTINUE, statement -> setFinish(statement, trigger, next));
                })
                .then(failed.trim(FailedJobs.prefixOf(trigger.job()), Retention.PER_APPLICATION, now));
    }

    private void setFinish(Statements.Binder statement, Trigger trigger, @Nullable NextAttempt next)
            throws SQLException {
        int index = 1;
        if (next != null) {
            statement.setKey(index++, SCHEDULED);
            statement.setLong(index++, Micros.of(next.at()));
            statement.setLong(index++, Micros.of(next.progress().due()));
            statement.setInt(index++, next.progress().triggered());
            statement.setInt(index++, next.progress().failures());
        }
        JobRows.setTrigger(statement, index, trigger);
        statement.setKey(index + 4, replicas.ownQueue());
    }

    @Override
    public FailedTriggerStore failedTriggers() {
        return failed;
    }

    private <T> Mono<T> read(SqlSession.Work<T> work) {
        return call(reader, readConnection, work);
    }

    private static <T> Mono<T> call(Scheduler thread, SqlSession connection, SqlSession.Work<T> work) {
        return Mono.fromCallable(() -> connection.autoCommit(work))
                .onErrorMap(SQLException.class, LostCommitException::failure)
                .subscribeOn(thread);
    }

    /** Closes the connections after the operations in progress. Blocks for a moment. */
    @Override
    public void close() {
        writes.close().subscribe(null, null, () -> {
            writer.schedule(writeConnection::close);
            writer.dispose();
        });
        loader.schedule(loadConnection::close);
        reader.schedule(readConnection::close);
        loader.dispose();
        reader.dispose();
    }
}
