package dev.inlay.internal.cluster.move;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.schedule.TriggerRule;
import java.util.HashSet;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Marks beside the jobs of the cluster, for a move without state. Such a move must not open the default state store, whose tables may be
 * those of the configured one in another format.
 */
record DocumentMarks(DocumentStore store) implements Marks {

    private static final int CONCURRENCY = 4;

    @Override
    public String prefix() {
        return "move/";
    }

    @Override
    public Mono<Void> add(Set<String> keys) {
        return Flux.fromIterable(keys)
                .flatMap(key -> store.write(key, null, "0", TriggerRule.NEVER), CONCURRENCY)
                .then();
    }

    @Override
    public Mono<Set<String>> present(Set<String> keys) {
        return Flux.fromIterable(keys)
                .flatMap(key -> store.get(key).map(content -> key), CONCURRENCY)
                .collect(HashSet::new, Set::add);
    }

    @Override
    public Mono<Void> removeAll() {
        return Mono.defer(() -> store.delete(KeyRange.of(prefix())));
    }
}
