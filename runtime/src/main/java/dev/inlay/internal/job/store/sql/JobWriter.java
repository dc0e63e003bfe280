package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.sql.Connector.Fault;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.support.DetachedScheduler;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Writes to the database with one connection at a time. All waiting operations share one transaction, because a durable commit is
 * expensive: the more of them arrive, the larger the transactions. Thread-safe and non-blocking.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A caller gets the result after the commit, and results arrive in the order of the commits.
 *   <li>The operations of a transaction are independent of each other. If it fails, each is repeated alone, so that only the
 *       faulty one fails, with {@link StoreException}.
 *   <li>Equal statements are sent together. Other operations run before or after them, so operations that wait at the same time have no
 *       order.
 *   <li>An operation that meets a long lock, as that of a frozen replica, waits on another connection and delays no other operation.
 * </ul>
 */
public final class JobWriter {

    private static final int MAX_BATCH = 512;

    /** The data of a batch are copied for the driver. */
    private static final int MAX_BATCH_BYTES = 2 << 20;

    /** What is assumed for the parameters of a statement, apart from the data of a job. */
    private static final int OPERATION_BYTES = 512;

    private final Database database;
    private final @Nullable JobWriter patient;
    private final Batcher<Operation<?>> batcher;

    /** One thread, so that the results of a commit cannot overtake those of the one before. */
    private final Scheduler results = Schedulers.single(DetachedScheduler.INSTANCE);

    private abstract static class Operation<T> {
        private final long bytes;
        private @Nullable T result;

        Operation(long dataBytes) {
            this.bytes = OPERATION_BYTES + dataBytes;
        }
    }

    private static final class Single extends Operation<Long> {
        private final JobUpdate update;

        Single(JobUpdate update, long dataBytes) {
            super(dataBytes);
            this.update = update;
        }
    }

    private static final class Several<T> extends Operation<T> {
        private final Work<T> work;
        private final boolean isFirst;

        Several(Work<T> work, boolean isFirst) {
            super(0);
            this.isFirst = isFirst;
            this.work = work;
        }

        void run(Session session) throws SQLException {
            super.result = work.run(session);
        }
    }

    public JobWriter(Database database) {
        this(database, null);
    }

    /** @param patient gets the operations that have exceeded the lock timeout of the database */
    JobWriter(Database database, @Nullable JobWriter patient) {
        this.patient = patient;
        this.database = database;
        this.batcher = Batcher.<Operation<?>>builder("the connection", operation -> operation.bytes, this::write)
                .batchCount(MAX_BATCH)
                .batchBytes(MAX_BATCH_BYTES)
                .resultsOn(Schedulers.immediate())
                .build();
    }

    /** Executes a statement, and returns the number of changed rows. */
    public Mono<Long> update(JobUpdate update) {
        return update(update, 0);
    }

    /** The same for a statement whose parameters hold data of this size. */
    Mono<Long> update(JobUpdate update, long dataBytes) {
        return Mono.defer(() -> add(new Single(update, dataBytes)));
    }

    /** Executes several statements. */
    public <T> Mono<T> transaction(Work<T> work) {
        return Mono.defer(() -> add(new Several<>(work, false)));
    }

    /** The same before the other operations of its transaction, so that it sees only changes whose callers have their results. */
    <T> Mono<T> first(Work<T> work) {
        return Mono.defer(() -> add(new Several<>(work, true)));
    }

    /** Rejects further operations, and completes after those that are waiting. */
    public Mono<Void> close() {
        return batcher.close();
    }

    /** As {@link #transaction}, but with other work instead of a wait for a long lock. */
    <T> Mono<T> transactionOr(Work<T> work, Work<T> ifLocked) {
        return Mono.defer(() -> submit(new Several<>(work, false)))
                .onErrorResume(JobWriter::isLockTimeout, _ -> transaction(ifLocked));
    }

    private <T> Mono<T> add(Operation<T> operation) {
        JobWriter other = patient;
        return other == null
                ? submit(operation)
                : submit(operation).onErrorResume(JobWriter::isLockTimeout, _ -> other.submit(operation));
    }

    /** By the codes of PostgreSQL and of MySQL. */
    private static boolean isLockTimeout(@Nullable Throwable error) {
        return error instanceof SQLException failure
                ? "55P03".equals(failure.getSQLState()) || failure.getErrorCode() == 1205
                : error != null && isLockTimeout(error.getCause());
    }

    private <T> Mono<T> submit(Operation<T> operation) {
        return batcher.add(operation)
                .onErrorMap(error -> error instanceof StoreException ? error : new StoreException(error, false))
                .then(Mono.defer(() -> Mono.justOrEmpty(operation.result)));
    }

    private Mono<Void> write(List<Operation<?>> batch) {
        AtomicBoolean hasBegun = new AtomicBoolean();
        Work<Void> work = session -> {
            hasBegun.set(true);
            execute(session, batch);
            return null;
        };
        long bytes = batch.stream().mapToLong(operation -> operation.bytes).sum();
        return (isOneStatement(batch) ? database.run(bytes, work) : database.transaction(bytes, work))
                .onErrorMap(error -> failure(error, hasBegun.get()))
                .publishOn(results);
    }

    private static boolean isOneStatement(List<Operation<?>> batch) {
        return batch.get(0) instanceof Single first
                && (batch.size() == 1 || first.update.combined() != null)
                && batch.stream()
                        .allMatch(each -> each instanceof Single single
                                && single.update.sql().equals(first.update.sql()));
    }

    private Exception failure(Throwable error, boolean hasBegun) {
        Fault fault = database.faultOf(error);
        if (hasBegun && (fault == Fault.OTHER || fault == Fault.DEADLOCK)) {
            return new RolledBackException(new StoreException(error, false));
        }
        // The timeout can strike just as the work begins.
        boolean mayHaveBegun = hasBegun || error.getCause() instanceof SQLTimeoutException;
        return new StoreException(error, mayHaveBegun && fault == Fault.DISCONNECTED);
    }

    private static void execute(Session session, List<Operation<?>> batch) throws SQLException {
        Map<String, List<Single>> updates = new LinkedHashMap<>();
        for (Operation<?> operation : batch) {
            if (operation instanceof Single single) {
                updates.computeIfAbsent(single.update.sql(), sql -> new ArrayList<>())
                        .add(single);
            } else if (operation instanceof Several<?> several && several.isFirst) {
                several.run(session);
            }
        }
        for (Map.Entry<String, List<Single>> equal : updates.entrySet()) {
            execute(session, equal.getKey(), equal.getValue());
        }
        for (Operation<?> operation : batch) {
            if (operation instanceof Several<?> several && !several.isFirst) {
                several.run(session);
            }
        }
    }

    private static void execute(Session session, String sql, List<Single> updates) throws SQLException {
        List<@Nullable Object[]> parameters = new ArrayList<>(updates.size());
        updates.forEach(single -> parameters.add(single.update.parameters().get()));
        JobUpdate.Combined combined = updates.get(0).update.combined();
        long[] changed;
        if (parameters.size() == 1) {
            changed = new long[] {session.update(sql, parameters.get(0))};
        } else {
            changed = combined == null ? session.batch(sql, parameters) : combined.execute(session, parameters);
        }
        for (int i = 0; i < changed.length; i++) {
            if (changed[i] < 0) {
                // Each operation is then repeated alone.
                throw new SQLException("the driver does not count the rows of each statement in a batch");
            }
            ((Operation<Long>) updates.get(i)).result = changed[i];
        }
    }
}
