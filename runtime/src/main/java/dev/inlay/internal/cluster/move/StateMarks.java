package dev.inlay.internal.cluster.move;

import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Mono;

/** Marks in the state store of the cluster. */
record StateMarks(StateStore store, StateKeys names) implements Marks {

    @Override
    public String prefix() {
        return names.marks();
    }

    @Override
    public Mono<Void> add(Set<String> keys) {
        StateValue empty = StateValue.json(new byte[] {'0'});
        return store.transact(keys.stream()
                .<StoreOperation>map(key -> new StoreSet(
                        key, empty, null, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, Duration.ZERO, Map.of()))
                .toList());
    }

    @Override
    public Mono<Set<String>> present(Set<String> keys) {
        return StateKeys.present(store, List.copyOf(keys));
    }

    @Override
    public Mono<Void> removeAll() {
        return StateKeys.beginningWith(store, prefix())
                .<StoreOperation>map(StoreDelete::new)
                .buffer(BATCH)
                .concatMap(store::transact, 0)
                .then();
    }
}
