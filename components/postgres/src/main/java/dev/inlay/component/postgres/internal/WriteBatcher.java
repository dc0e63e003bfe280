package dev.inlay.component.postgres.internal;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.sql.Database;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Mono;

/**
 * Gives a lone change a statement of its own. Concurrent changes share a statement and a
 * commit, transactions too. A change that meets a lock leaves both ways, so that it holds up nobody but the other writers of its keys.
 */
final class WriteBatcher {

    private static final int LARGE_BYTES = 16 << 10;

    private final Database database;
    private final LockWaits locks;
    private final StateWriter writer;
    private final StateWriter waitingWriter;
    private final LockedKeys locked = new LockedKeys();
    private final Batcher<Change> batcher;
    private final AtomicInteger running = new AtomicInteger();

    /**
     * @param writer fails when it meets a lock
     * @param waitingWriter waits for locks
     */
    WriteBatcher(Database database, LockWaits locks, StateWriter writer, StateWriter waitingWriter) {
        this.database = database;
        this.locks = locks;
        this.writer = writer;
        this.waitingWriter = waitingWriter;
        this.batcher = Batcher.<Change>builder(
                        "PostgreSQL at " + database.address(), change -> change.bytes, writer::writeEach)
                .batchCount(StateStatements.PAGE_ROWS)
                .batchBytes(StateWriter.BATCH_BYTES)
                .skipCancelled()
                .build();
    }

    /** The change can be written only once. */
    Mono<Void> write(Change change) {
        return locked.containsAny(change.keys)
                ? writeWhenUnlocked(change)
                : writeAtOnce(change).onErrorResume(LockWaits::isLockTimeout, error -> writeWhenUnlocked(change));
    }

    private Mono<Void> writeAtOnce(Change change) {
        return Mono.using(
                running::incrementAndGet,
                count -> count <= maxAlone(change)
                        ? writer.write(change)
                        : database.withTimeout(batcher.add(change)).then(change.outcome()),
                count -> running.decrementAndGet());
    }

    /** A statement costs more than a small row, but large rows are faster side by side. */
    private int maxAlone(Change change) {
        return change.bytes < LARGE_BYTES ? 1 : database.pool().size() - 1;
    }

    private Mono<Void> writeWhenUnlocked(Change change) {
        return locks.withTimeout(locked.inTurn(change.keys, change.bytes, waitingWriter.write(change)));
    }

    /** Completes when the writes that wait have been executed. */
    Mono<Void> close() {
        return batcher.close();
    }
}
