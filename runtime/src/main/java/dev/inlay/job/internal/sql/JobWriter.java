package dev.inlay.job.internal.sql;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.RolledBackException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Writes to the database on one thread. All waiting operations share one transaction, because a durable commit is expensive:
 * the more of them arrive, the larger the transactions.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A caller gets the result after the commit.
 *   <li>The operations of a transaction are independent of each other. If it fails, each is repeated alone, so that only the
 *       faulty one fails.
 *   <li>Equal statements are sent together. Other operations run after them, so operations that wait at the same time have no
 *       order.
 * </ul>
 */
public final class JobWriter {

    private static final int MAX_BATCH = 512;

    /** The data of a batch are copied for the driver. */
    private static final int MAX_BATCH_BYTES = 2 << 20;

    /** What is assumed for the parameters of a statement, apart from the data of a job. */
    private static final int OPERATION_BYTES = 512;

    private final SqlSession database;
    private final Batcher<Operation<?>> batcher;

    private abstract static class Operation<T> {
        private final long bytes;
        private @Nullable T result;

        Operation(long dataBytes) {
            this.bytes = OPERATION_BYTES + dataBytes;
        }
    }

    private static final class Update extends Operation<Integer> {
        private final String sql;
        private final Statements.Parameters parameters;

        Update(String sql, long dataBytes, Statements.Parameters parameters) {
            super(dataBytes);
            this.sql = sql;
            this.parameters = parameters;
        }
    }

    private static final class Several<T> extends Operation<T> {
        private final SqlSession.Work<T> work;

        Several(SqlSession.Work<T> work) {
            super(0);
            this.work = work;
        }

        void run(Statements statements) throws SQLException {
            super.result = work.run(statements);
        }
    }

    /**
     * @param database used by the writer only
     * @param writer a scheduler with one thread that may block
     */
    public JobWriter(SqlSession database, Scheduler writer) {
        this.database = database;
        this.batcher = Batcher.<Operation<?>>builder("the connection", operation -> operation.bytes, this::write)
                .batchCount(MAX_BATCH)
                .batchBytes(MAX_BATCH_BYTES)
                .writeOn(writer::schedule)
                // Results stay on the writer's thread, and so in the order of the commits.
                .resultsOn(Schedulers.immediate())
                .build();
    }

    /** Executes a statement, and returns the number of changed rows. */
    public Mono<Integer> update(String sql, Statements.Parameters parameters) {
        return update(sql, 0, parameters);
    }

    /** The same for a statement whose parameters hold data of this size. */
    public Mono<Integer> update(String sql, long dataBytes, Statements.Parameters parameters) {
        return Mono.defer(() -> add(new Update(sql, dataBytes, parameters)));
    }

    /** Executes several statements. */
    public <T> Mono<T> transaction(SqlSession.Work<T> work) {
        return Mono.defer(() -> add(new Several<>(work)));
    }

    /** Rejects further operations, and completes after those that are waiting. */
    public Mono<Void> close() {
        return batcher.close();
    }

    private <T> Mono<T> add(Operation<T> operation) {
        return batcher.add(operation)
                .onErrorMap(LostCommitException::failure)
                .then(Mono.defer(() -> Mono.justOrEmpty(operation.result)));
    }

    private Mono<Void> write(List<Operation<?>> batch) throws Exception {
        try {
            SqlSession.Work<Boolean> work = statements -> {
                execute(statements, batch);
                return true;
            };
            boolean isOneStatement = batch.size() == 1 && batch.get(0) instanceof Update;
            var unused = isOneStatement ? database.autoCommit(work) : database.transaction(work);
            return Mono.empty();
        } catch (SQLException | RuntimeException | Error e) {
            Exception failure = e instanceof Exception exception ? exception : new ExecutionException(e);
            throw database.isBroken() ? failure : new RolledBackException(failure);
        }
    }

    private static void execute(Statements statements, List<Operation<?>> batch) throws SQLException {
        Map<String, List<Update>> updates = new LinkedHashMap<>();
        for (Operation<?> operation : batch) {
            if (operation instanceof Update update) {
                updates.computeIfAbsent(update.sql, sql -> new ArrayList<>()).add(update);
            }
        }
        for (Map.Entry<String, List<Update>> equal : updates.entrySet()) {
            execute(statements, equal.getKey(), equal.getValue());
        }
        for (Operation<?> operation : batch) {
            if (operation instanceof Several<?> several) {
                several.run(statements);
            }
        }
    }

    private static void execute(Statements statements, String sql, List<Update> updates) throws SQLException {
        List<Statements.Parameters> parameters = new ArrayList<>(updates.size());
        updates.forEach(update -> parameters.add(update.parameters));
        int[] changed = statements.updateAll(sql, parameters);
        for (int i = 0; i < changed.length; i++) {
            ((Operation<Integer>) updates.get(i)).result = changed[i];
        }
    }
}
