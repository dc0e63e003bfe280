package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The statements for the {@link JobTables} that differ between databases. Keys, queues and ids are as they are stored. */
interface JobDialect {

    /** Which jobs a run of a replica moves to its own queue. */
    record Claim(
            String replica, long run, String queue, long earliestDue, long latestDue, int limit, String newQueue) {}

    /** @param floor no staged task is due before it */
    record Promotion(String stagedQueue, long floor, String newQueue) {}

    /** @param replacesAny whether a row with the key is replaced even if it has another queue or time of creation */
    record FailedCopy(String key, String queue, long created, boolean replacesAny) {}

    /** The table of jobs, for a statement that finds rows by their keys. */
    String byKey();

    /** The table of jobs, for a statement that finds rows by their queue. */
    String byQueue();

    /** A condition on the queue that no index can serve, so that the planner uses the key. It begins with {@code and}. */
    String queueFilter();

    /** @throws IllegalArgumentException if the table could not keep the key unchanged */
    default void checkKey(String key) {}

    /** Takes the values of {@link JobRows#ALL}, and changes no row if the key exists. */
    String insertIfAbsent();

    /** The same for several rows; null if the database cannot tell which of them it has inserted. */
    default JobUpdate.@Nullable Combined insertAllIfAbsent() {
        return null;
    }

    /** The same with the key once more. Does not wait for a transaction that is changing the existing job. */
    String insertUnlessVisible();

    /** Takes the values of {@link JobRows#ALL}. */
    String upsert();

    /** Takes id, run and address. */
    String upsertReplica();

    /**
     * Copies a job as a failed trigger, and returns whether it has.
     *
     * @param parameters the new key, generation, queue, time and definition, and then those of {@link JobRows#inQueue}
     */
    boolean copyAsFailed(Session session, FailedCopy copy, Object[] parameters) throws SQLException;

    /** Moves the oldest jobs of a queue that nobody has locked, if the replica is registered, and returns their {@link JobRows#TRIGGER}. */
    <T> List<T> claim(Session session, Function<Row, T> read, Claim claim) throws SQLException;

    /** Moves the jobs of a queue that nobody has locked. Only in a transaction. */
    long moveUnlocked(Session session, String queue, String newQueue) throws SQLException;

    /** The parameters of a statement for a connection of the application. */
    default Object[] forApplication(Object[] parameters) {
        return parameters;
    }

    /** Deletes a replica with this id, run and number of renewals, unless its row is locked. */
    void evict(Session session, Object... parameters) throws SQLException;

    /** The queues between two names that contain jobs. Reads one row of the index for each. */
    default List<String> queues(Session session, String after, String before) throws SQLException {
        return queues(session, after, before, QueueFloors.NONE, Integer.MAX_VALUE);
    }

    /** The first of them, in their order. Jobs that are due before the floor do not count. */
    List<String> queues(Session session, String after, String before, long floor, int limit) throws SQLException;

    /** Names the run of the server, for {@link #isSameRun}; empty for SQLite. Fails on a read-only server. */
    String writableServer(Session session) throws SQLException;

    /** Whether there was neither a failover nor a restart between two results of {@link #writableServer}. */
    default boolean isSameRun(String earlier, String later) {
        return earlier.equals(later);
    }

    /** Deletes the jobs that meet a condition, which begins with {@code where}. */
    long delete(Session session, String condition, Object... parameters) throws SQLException;

    /** The same for a range of keys. */
    Mono<Long> deleteRange(JobWriter writes, String from, String to);

    /**
     * Gives at most {@link StagedTasks#BATCH} staged tasks their keys, drops the duplicates, and returns the number of both.
     *
     * @param promotion is asked just before the first statement
     */
    Mono<Long> promote(JobWriter writes, Supplier<Promotion> promotion);

    /** The insert of an application's transaction, for rows with the values of {@link JobRows#ALL} except for the two counters. */
    JobUpdate insertTasks(String table, List<Object[]> rows);
}
