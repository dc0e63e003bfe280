package dev.inlay.component.sqlite.internal;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Writes to a database on one thread. It writes all waiting operations in one transaction, because a durable commit is
 * expensive: the more writes arrive, the larger the transactions.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Writes are applied in the order of their subscription.
 *   <li>Callers get their result, success or rejection, after the commit. So every confirmed write survives a crash,
 *       and no rejection is based on a value that was rolled back.
 *   <li>Writes of one transaction are independent of each other. A rejected write changes nothing, a rejected group of
 *       operations is rolled back to its savepoint. If the database fails, the transaction is rolled back and each
 *       write is repeated alone, so that only the faulty one fails.
 *   <li>No failure, not even an {@link Error}, leaves a transaction open or a caller without result.
 *   <li>A write is skipped if its subscriber cancels before it is applied, and may be applied if it cancels later.
 * </ul>
 */
final class StateWriter {

    /** Large enough to share the cost of a commit, small enough for a short delay. */
    private static final int MAX_BATCH = 256;

    private final StateConnection connection;
    private final TimeSource time;
    private final Batcher<Write> batcher;
    private volatile boolean failing;

    /**
     * @param connection used by the writer thread only
     * @param writer a scheduler with one thread
     * @param results where subscribers get their results
     */
    StateWriter(StateConnection connection, Scheduler writer, Scheduler results, TimeSource time) {
        this.connection = connection;
        this.time = time;
        this.batcher = Batcher.<Write>builder("the database", Write::bytes, this::commit)
                .batchCount(MAX_BATCH)
                .writeOn(writer::schedule)
                .resultsOn(results)
                .skipCancelled()
                .build();
    }

    /** Operations that are applied together or not at all, the values that they require, and why they were rejected. */
    private static final class Write {

        private final List<StoreOperation> operations;
        private final List<ExpectedValue> expected;
        private @Nullable StateStoreException refusal;

        Write(List<StoreOperation> operations, List<ExpectedValue> expected) {
            this.operations = operations;
            this.expected = expected;
        }

        long bytes() {
            long bytes = 0;
            for (StoreOperation operation : operations) {
                bytes += bytes(operation.key(), operation instanceof StoreSet set ? set.value() : null);
            }
            for (ExpectedValue value : expected) {
                bytes += bytes(value.key(), value.value());
            }
            return bytes;
        }

        private static long bytes(String key, @Nullable StateValue value) {
            return key.length() + (value == null ? 0L : value.bytes().length);
        }

        Mono<Void> result() {
            return refusal == null ? Mono.empty() : Mono.error(refusal);
        }
    }

    /** Applies all operations if every expected value is present, or none. Completes when they are durable. */
    Mono<Void> write(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.defer(() -> {
            Write write = new Write(operations, expected);
            return batcher.add(write)
                    .onErrorMap(RejectedExecutionException.class, e -> new SQLException(e.getMessage(), e))
                    .then(Mono.defer(write::result));
        });
    }

    /** Rejects further writes, and completes after those that are waiting. */
    Mono<Void> close() {
        return batcher.close();
    }

    /** Whether the last transaction failed for another reason than a rejected condition. */
    boolean isFailing() {
        return failing;
    }

    /** Tests whether the database can be written again. To be called on the writer thread. */
    void testWrite() throws SQLException {
        connection.testWrite(time.now());
        failing = false;
    }

    private Mono<Void> commit(List<Write> writes) throws Exception {
        boolean begun = false;
        try {
            connection.execute("BEGIN IMMEDIATE");
            begun = true;
            Instant now = time.now();
            for (Write write : writes) {
                write.refusal = execute(write, now);
            }
            connection.execute("COMMIT");
        } catch (SQLException | RuntimeException | Error e) {
            connection.rollBack();
            failing = true;
            Exception failure = SqliteFailures.convertErrors(e);
            throw begun ? new RolledBackException(failure) : failure;
        }
        failing = false;
        return Mono.empty();
    }

    /**
     * Applies the operations of a write.
     *
     * @return why they were rejected, in which case none is applied; null if they succeeded
     */
    private @Nullable StateStoreException execute(Write write, Instant now) throws SQLException {
        boolean several = write.operations.size() > 1;
        if (several) {
            connection.execute("SAVEPOINT operations");
        }
        StateStoreException refusal = null;
        try {
            for (ExpectedValue value : write.expected) {
                connection.require(value, now);
            }
            for (StoreOperation operation : write.operations) {
                connection.apply(operation, now);
            }
        } catch (UnexpectedValueException | EtagMismatchException e) {
            refusal = e;
        }
        if (several) {
            if (refusal != null) {
                connection.execute("ROLLBACK TO operations");
            }
            connection.execute("RELEASE operations");
        }
        return refusal;
    }
}
