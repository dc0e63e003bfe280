package dev.inlay.component.sqlite.internal;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.time.BlockingThreads;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Runs work on one thread with one connection. Work that waits is run in one transaction, since a durable commit is
 * expensive. If one part fails, the transaction is rolled back and each part is run alone.
 */
public final class BatchedDatabase {

    private static final int MAX_PARTS = 256;

    /** What is assumed for the parameters of a part, apart from the content of a message. */
    private static final int PART_BYTES = 256;

    /**
     * The time between two transactions, in which other processes can write: SQLite does not queue them. More work gathers
     * meanwhile.
     */
    private static final long PAUSE_NANOS = 5_000_000;

    private final SqliteDatabase database;
    private final TimeSource time;
    private final Scheduler thread;
    private final Batcher<Part<?>> batcher;

    /** Cached, because a second call could find the thread alive and have its task rejected a moment later. */
    private final Mono<Void> closed = Mono.defer(this::closeOnce).cache();

    private @Nullable Session session;
    private volatile long lastEnd;

    /** Work without a result. */
    public interface Update {
        void run(Session session) throws SQLException;
    }

    private static final class Part<T> {

        private final Work<T> work;
        private final boolean writes;
        private final long bytes;
        private @Nullable T result;

        Part(Work<T> work, boolean writes, long contentBytes) {
            this.work = work;
            this.writes = writes;
            this.bytes = PART_BYTES + contentBytes;
        }

        void run(Session session) throws SQLException {
            result = work.run(session);
        }
    }

    public BatchedDatabase(SqliteDatabase database, String threadName, TimeSource time) {
        this.thread = BlockingThreads.create(1, threadName);
        this.database = database;
        this.time = time;
        this.lastEnd = time.nanoTime() - PAUSE_NANOS;
        this.batcher = Batcher.<Part<?>>builder(database.address().displayName(), part -> part.bytes, this::runAll)
                .batchCount(MAX_PARTS)
                .writeOn(task -> thread.schedule(task, lastEnd + PAUSE_NANOS - time.nanoTime(), TimeUnit.NANOSECONDS))
                .build();
    }

    /** @param purpose for the message of a failed migration */
    public Mono<Void> open(String purpose, Update migration) {
        return Mono.<Void>fromRunnable(() -> {
                    if (session == null) {
                        database.prepareFolder();
                        Session opened = Session.withStatementCache(database.open());
                        try {
                            migration.run(opened);
                        } catch (SQLException e) {
                            opened.close();
                            throw new IllegalStateException(
                                    database.address().displayName() + " cannot be used for " + purpose + ": "
                                            + e.getMessage(),
                                    e);
                        }
                        session = opened;
                    }
                })
                .subscribeOn(thread);
    }

    /** Runs work in a transaction and emits its result after the commit. */
    public <T> Mono<T> run(Work<T> work) {
        return run(0, work);
    }

    /** The same for work that holds content of this size. */
    public <T> Mono<T> run(long contentBytes, Work<T> work) {
        return submit(work, true, contentBytes);
    }

    /** The same for work without a result. */
    public Mono<Void> update(Update update) {
        return update(0, update);
    }

    /** The same for work that holds content of this size. */
    public Mono<Void> update(long contentBytes, Update update) {
        Work<Void> work = session -> {
            update.run(session);
            return null;
        };
        return submit(work, true, contentBytes);
    }

    /** Runs work that only reads. It does not wait for the writers of other processes. */
    public <T> Mono<T> read(Work<T> work) {
        return submit(work, false, 0);
    }

    private <T> Mono<T> submit(Work<T> work, boolean writes, long contentBytes) {
        return Mono.defer(() -> {
            Part<T> part = new Part<>(work, writes, contentBytes);
            return batcher.add(part).then(Mono.defer(() -> Mono.justOrEmpty(part.result)));
        });
    }

    private Mono<Void> runAll(List<Part<?>> parts) throws Exception {
        boolean hasBegun = false;
        try {
            Session open = session;
            if (open == null) {
                throw new IllegalStateException(database.address().displayName() + " is closed");
            }
            open.execute(parts.stream().anyMatch(part -> part.writes) ? "BEGIN IMMEDIATE" : "BEGIN");
            hasBegun = true;
            for (Part<?> part : parts) {
                part.run(open);
            }
            open.execute("COMMIT");
            return Mono.empty();
        } catch (SQLException | RuntimeException | Error e) {
            rollBack();
            Exception failure = SqliteFailures.convertErrors(e);
            // Without a transaction, as while another process has a lock, each part would wait as long as this one.
            throw hasBegun ? new RolledBackException(failure) : failure;
        } finally {
            lastEnd = time.nanoTime();
        }
    }

    private void rollBack() {
        Session open = session;
        if (open != null) {
            try {
                open.execute("ROLLBACK");
            } catch (SQLException ignored) {
                // No transaction was open, or SQLite has rolled it back.
            }
        }
    }

    /** Work that waits is completed. */
    public Mono<Void> close() {
        return closed;
    }

    private Mono<Void> closeOnce() {
        return batcher.close()
                .then(Mono.<Void>fromRunnable(() -> {
                            SqliteDatabase.closeQuietly(session);
                            session = null;
                        })
                        .subscribeOn(thread))
                .doFinally(signal -> thread.dispose());
    }
}
