package dev.inlay.component.sqlite.internal;

import dev.inlay.internal.sql.WorkQueue;
import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.BlockingThreads;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * An open database with one connection for writing and several for reading, each used by one thread at a time. A
 * database in memory has a single connection for both.
 *
 * <p>Results arrive on Reactor's parallel scheduler, so that subscribers never block the threads of the database.
 */
final class StateDatabase {

    /** Reads are short and mostly served from memory, so more threads would not be faster. */
    private static final int READERS = 4;

    private final SqliteDatabase database;
    private final StateTable table;
    private final TimeSource time;
    private final Scheduler writer;
    private final Scheduler readers;
    private final WorkQueue reads;
    private final StateConnection writing;
    private final StateWriter commits;
    private final Queue<StateConnection> idle = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    private StateDatabase(
            SqliteDatabase database,
            StateTable table,
            TimeSource time,
            Scheduler writer,
            StateConnection writing,
            String name) {
        this.database = database;
        this.table = table;
        this.time = time;
        this.writer = writer;
        this.writing = writing;
        this.commits = new StateWriter(writing, writer, DetachedScheduler.INSTANCE, time);
        this.readers = inMemory() ? writer : BlockingThreads.create(READERS, name + "-reader");
        this.reads = new WorkQueue(database.address().displayName(), readers);
    }

    /** Work with a connection. */
    interface Work<T> {
        @Nullable T with(StateConnection connection) throws SQLException;
    }

    /**
     * Opens the database and updates its tables.
     *
     * @param name the name of its threads
     */
    static Mono<StateDatabase> open(SqliteDatabase database, StateTable table, TimeSource time, String name) {
        return Mono.defer(() -> {
            Scheduler writer = BlockingThreads.create(1, name + "-writer");
            return Mono.fromCallable(SqliteFailures.convertErrors(() -> connect(database, table)))
                    .subscribeOn(writer)
                    .map(writing -> new StateDatabase(database, table, time, writer, writing, name))
                    .doOnError(failure -> release(writer))
                    .doOnCancel(() -> release(writer))
                    .doOnDiscard(StateConnection.class, StateConnection::close)
                    .publishOn(Schedulers.parallel());
        });
    }

    private static StateConnection connect(SqliteDatabase database, StateTable table) throws SQLException {
        database.prepareFolder();
        StateConnection connection =
                new StateConnection(database::open, database.address().file() != null, table);
        boolean usable = false;
        try {
            connection.migrate(database);
            connection.ping();
            usable = true;
            return connection;
        } finally {
            if (!usable) {
                connection.close();
            }
        }
    }

    private boolean inMemory() {
        return database.address().file() == null;
    }

    /**
     * Reads with a connection of its own.
     *
     * @param bytes the memory that the work holds while it waits
     */
    <T> Mono<T> read(long bytes, Work<T> work) {
        Callable<@Nullable T> read = () -> inMemory() ? work.with(writing) : borrow(work);
        return reads.run(bytes, Mono.<T>fromCallable(SqliteFailures.convertErrors(read)))
                .publishOn(DetachedScheduler.INSTANCE);
    }

    /** Works with the connection for writing. */
    <T> Mono<T> betweenCommits(Work<T> work) {
        return onWriter(() -> work.with(writing));
    }

    private <T> Mono<T> onWriter(Callable<@Nullable T> work) {
        return Mono.<T>fromCallable(SqliteFailures.convertErrors(work))
                .subscribeOn(writer)
                .publishOn(DetachedScheduler.INSTANCE);
    }

    /** Tests whether the database can be read and, after a failed write, whether it can be written again. */
    Mono<Void> ping() {
        Mono<Void> reading = read(0, connection -> {
                    connection.ping();
                    return true;
                })
                .then();
        Mono<Void> writes = onWriter(() -> {
                    commits.testWrite();
                    return true;
                })
                .then();
        return reading.then(Mono.defer(() -> commits.isFailing() ? writes : Mono.empty()));
    }

    private <T> @Nullable T borrow(Work<T> work) throws SQLException {
        StateConnection connection = idle.poll();
        if (connection == null) {
            connection = new StateConnection(database::open, true, table);
        }
        boolean well = false;
        try {
            T result = work.with(connection);
            well = true;
            return result;
        } finally {
            if (well) {
                idle.add(connection);
            } else {
                connection.close();
            }
            if (closed) {
                closeIdle();
            }
        }
    }

    /** Applies all operations if every expected value is present, or none. */
    Mono<Void> write(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return commits.write(operations, expected);
    }

    /**
     * Deletes expired rows, unless another process has done so within this interval. Returns the number of rows, or -1.
     */
    Mono<Long> cleanUp(Duration interval) {
        return onWriter(() -> writing.cleanUp(time.now(), interval));
    }

    /** Closes the database after all pending reads and writes. */
    Mono<Void> close() {
        return commits.close()
                .then(Mono.fromRunnable(() -> {
                            closed = true;
                            closeIdle();
                            writing.close();
                        })
                        .subscribeOn(writer))
                .doFinally(end -> release(readers, writer))
                .publishOn(Schedulers.parallel())
                .then();
    }

    /** Stops threads after their pending work. Waits for locks, so it runs on a thread that may block. */
    private static void release(Scheduler... ended) {
        Schedulers.boundedElastic().schedule(() -> {
            for (Scheduler scheduler : ended) {
                scheduler.dispose();
            }
        });
    }

    private void closeIdle() {
        for (StateConnection connection = idle.poll(); connection != null; connection = idle.poll()) {
            connection.close();
        }
    }
}
