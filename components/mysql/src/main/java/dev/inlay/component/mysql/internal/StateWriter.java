package dev.inlay.component.mysql.internal;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Work;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Writes state on the store's own connections. Thread-safe and non-blocking.
 *
 * <p>Changes that need a transaction share one, because each statement costs a round trip. A transaction of the application can keep a key
 * locked for long. A write gives up on such a key after a second, and then waits for it apart, where it delays no other keys.
 */
final class StateWriter {

    private static final int MAX_BATCH = 128;
    private static final int MAX_BATCH_BYTES = 256 << 10;

    /** What is assumed for an operation beside its key and value. */
    private static final int OPERATION_BYTES = 128;

    private final StateTable table;
    private final Database database;
    private final Database givingUp;
    private final Batcher<Pending> batches;

    /** Leaves connections to the writes of other keys. */
    private final Limiter lockWaits;

    /** The keys of the writes that have met a lock and have not ended, with their number. */
    private final Map<String, Integer> lockedKeys = new ConcurrentHashMap<>();

    private static final class Pending {

        final StateChange change;
        volatile @Nullable RuntimeException failedCondition;

        Pending(StateChange change) {
            this.change = change;
        }
    }

    StateWriter(StateTable table, Database database) {
        this.table = table;
        this.database = database;
        this.givingUp = new Database(database.pool(), LockTimeout.SHORTEST, database.timeout());
        this.batches = Batcher.<Pending>builder(
                        "the database at " + database.address(), pending -> sizeOf(pending.change), this::writeBatch)
                .batchCount(MAX_BATCH)
                .batchBytes(MAX_BATCH_BYTES)
                .skipCancelled()
                .build();
        this.lockWaits = new Limiter(
                "the writes that wait for a lock", Math.max(database.pool().size() / 4, 1), QueueLimit.STANDARD);
    }

    private static long sizeOf(StateChange change) {
        return change.bytes() + change.keys().count() * OPERATION_BYTES;
    }

    Mono<Void> write(StateChange change) {
        return Mono.defer(() -> {
            if (!lockedKeys.isEmpty() && change.keys().anyMatch(lockedKeys::containsKey)) {
                return waitForLock(change);
            }
            boolean isOneStatement =
                    change.isOneOperation() && change.operations().stream().allMatch(table::takesOneStatement);
            Mono<Void> attempt =
                    isOneStatement || sizeOf(change) > MAX_BATCH_BYTES || !StateBatch.accepts(table, change)
                            ? writeAlone(givingUp, change)
                            : writeInBatch(change);
            return attempt.onErrorResume(StateWriter::isLockTimeout, locked -> markLocked(change));
        });
    }

    /** Rejects further batches, and completes after those that are waiting. */
    Mono<Void> close() {
        return batches.close();
    }

    private static boolean isLockTimeout(Throwable failure) {
        return failure instanceof MySqlException known && known.isLockTimeout();
    }

    /** The statements of a change alone cope with a key that another transaction has inserted, and name the key that the table refuses. */
    private Mono<Void> writeInBatch(StateChange change) {
        Pending pending = new Pending(change);
        return database.withTimeout(batches.add(pending))
                .then(Mono.<Void>defer(() -> {
                    RuntimeException failure = pending.failedCondition;
                    return failure == null ? Mono.empty() : Mono.error(failure);
                }))
                .onErrorResume(
                        failure ->
                                failure instanceof MySqlException known && known.isRefusal() && !known.isLockTimeout(),
                        refused -> writeAlone(givingUp, change));
    }

    private Mono<Void> writeBatch(List<Pending> batch) {
        List<StateChange> changes =
                batch.stream().map(pending -> pending.change).toList();
        long bytes = changes.stream().mapToLong(StateChange::bytes).sum();
        return givingUp.transaction(bytes, session -> new StateBatch(table).apply(session, changes))
                .doOnNext(results -> {
                    for (int index = 0; index < batch.size(); index++) {
                        batch.get(index).failedCondition = results.get(index).orElse(null);
                    }
                })
                .onErrorMap(
                        RuntimeException.class,
                        // Another exception is that of a damaged row.
                        failure -> failure instanceof MySqlException known && !known.isRefusal()
                                ? failure
                                : new RolledBackException(failure))
                .then();
    }

    private Mono<Void> writeAlone(Database connections, StateChange change) {
        Work<Boolean> work = session -> change.applyTo(table, session);
        return (change.isOneOperation()
                        ? connections.run(change.bytes(), work)
                        : connections.transaction(change.bytes(), work))
                .then();
    }

    /** Only while this write waits: the writes that follow it mark no keys, so a steady flow of them ends its detour. */
    private Mono<Void> markLocked(StateChange change) {
        List<String> keys = change.keys().distinct().toList();
        keys.forEach(key -> lockedKeys.merge(key, 1, Integer::sum));
        return waitForLock(change)
                .doFinally(end -> keys.forEach(
                        key -> lockedKeys.computeIfPresent(key, (same, count) -> count > 1 ? count - 1 : null)));
    }

    private Mono<Void> waitForLock(StateChange change) {
        return database.withTimeout(lockWaits.run(change.bytes(), writeAlone(database, change)));
    }
}
