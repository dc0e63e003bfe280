package dev.inlay.internal.state;

import dev.inlay.state.BulkStateException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreOperation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * A bulk write with its retries. Only operations that failed and may succeed later are tried again. Attempts must not
 * overlap.
 */
final class BulkWrite {

    private final StateStore store;
    private final ConditionalWriteTracker tracker;
    private final Map<String, Throwable> rejected = new LinkedHashMap<>();
    private List<StoreOperation> pending;

    BulkWrite(StateStore store, List<StoreOperation> operations, ConditionalWriteTracker tracker) {
        this.store = store;
        this.tracker = tracker;
        this.pending = operations;
    }

    /** Executes the remaining operations. Fails with all operations that have not succeeded so far. */
    Mono<Void> attempt() {
        return Mono.defer(() -> tracker.track(store.bulk(pending)))
                .onErrorResume(BulkStateException.class, this::failed)
                .then(Mono.defer(
                        () -> rejected.isEmpty() ? Mono.empty() : Mono.error(new BulkStateException(rejected))));
    }

    private Mono<Void> failed(BulkStateException failure) {
        Map<String, Throwable> all = new LinkedHashMap<>(rejected);
        all.putAll(failure.failures());
        failure.failures().forEach((key, error) -> {
            if (StateExceptions.isRejection(error)) {
                rejected.put(key, error);
            }
        });
        pending = pending.stream()
                .filter(operation ->
                        failure.failures().containsKey(operation.key()) && !rejected.containsKey(operation.key()))
                .toList();
        return Mono.error(new BulkStateException(all));
    }
}
