package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.QueueLimit;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import reactor.core.publisher.Mono;

/**
 * Asks the outbox whether it has rows for a key. Lookups that wait at the same time share one query, which begins after all of them. One query
 * runs at a time, which leaves the pool to the application and a thread to the relay. Thread-safe.
 */
public final class BatchedLookups {

    private record Lookup(String key, AtomicBoolean isFound) {}

    private final Batcher<Lookup> lookups;

    /** @param query gets distinct keys, and says which of them have rows */
    public BatchedLookups(String name, int batchCount, Function<List<String>, Mono<Predicate<String>>> query) {
        Batcher.Writer<Lookup> answer = batch -> query.apply(
                        batch.stream().map(Lookup::key).distinct().toList())
                .doOnNext(hasRows -> batch.forEach(lookup -> lookup.isFound().set(hasRows.test(lookup.key()))))
                .then();
        this.lookups = Batcher.builder(name, lookup -> lookup.key().length(), answer)
                .batchCount(batchCount)
                .queueLimit(new QueueLimit(10_000, 8 << 20))
                .skipCancelled()
                .build();
    }

    public Mono<Boolean> has(String key) {
        return Mono.defer(() -> {
            Lookup lookup = new Lookup(key, new AtomicBoolean());
            return lookups.add(lookup).then(Mono.fromSupplier(lookup.isFound()::get));
        });
    }
}
