package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.job.store.ListTooLongException;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Work;
import java.util.concurrent.atomic.AtomicReference;
import reactor.core.publisher.Mono;

/** Runs one read at a time, so that it holds at most one connection of a pool that others share. Thread-safe and non-blocking. */
final class JobReader {

    /** What is assumed for the parameters of a read. */
    private static final int READ_BYTES = 512;

    private final Database database;
    private final Batcher<Mono<Void>> queue = Batcher.<Mono<Void>>builder(
                    "the connection", read -> READ_BYTES, reads -> reads.get(0))
            .batchCount(1)
            .skipCancelled()
            .build();

    JobReader(Database database) {
        this.database = database;
    }

    /** Empty if the work returns null. */
    <T> Mono<T> read(Work<T> work) {
        return enqueue(database.read(work));
    }

    /** Makes a change that must not share a transaction, in the place of a read. */
    Mono<Long> updateAlone(Work<Long> change) {
        return enqueue(database.run(0, change));
    }

    private <T> Mono<T> enqueue(Mono<T> call) {
        return Mono.defer(() -> {
                    AtomicReference<T> result = new AtomicReference<>();
                    return queue.add(call.doOnNext(result::set).then())
                            .then(Mono.defer(() -> Mono.justOrEmpty(result.get())));
                })
                .onErrorMap(
                        error -> !(error instanceof ListTooLongException || error instanceof IllegalArgumentException),
                        error -> new StoreException(error, false));
    }

    /** Rejects further reads, and completes after those that are waiting. */
    Mono<Void> close() {
        return queue.close();
    }
}
