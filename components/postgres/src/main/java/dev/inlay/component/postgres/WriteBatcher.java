package dev.inlay.component.postgres;

import dev.inlay.component.postgres.StateWriter.Pending;
import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.state.StoreOperation;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Mono;

/** While there are connections, a write has a statement of its own; the writes that would have to wait for one share a statement, and a commit. */
final class WriteBatcher {

    private final Database database;
    private final StateWriter writer;
    private final Batcher<Pending> batcher;
    private final AtomicInteger running = new AtomicInteger();

    WriteBatcher(Database database, StateWriter writer) {
        this.database = database;
        this.writer = writer;
        this.batcher = Batcher.<Pending>builder(
                        "PostgreSQL at " + database.address(), Pending::bytes, writer::writeEach)
                .batchCount(StateStatements.PAGE_ROWS)
                .batchBytes(StateWriter.BATCH_BYTES)
                .skipCancelled()
                .build();
    }

    Mono<Void> write(StoreOperation operation) {
        return Mono.using(
                running::incrementAndGet,
                count -> count < database.maxConnections() ? writer.write(operation) : writeInBatch(operation),
                count -> running.decrementAndGet());
    }

    private Mono<Void> writeInBatch(StoreOperation operation) {
        Pending pending = new Pending(operation);
        return database.limited(batcher.add(pending)).then(Mono.defer(() -> {
            Throwable failure = pending.failure;
            return failure == null ? Mono.empty() : Mono.error(failure);
        }));
    }

    /** Completes when the writes that wait have been executed. */
    Mono<Void> close() {
        return batcher.close();
    }
}
