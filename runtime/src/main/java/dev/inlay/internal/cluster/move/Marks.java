package dev.inlay.internal.cluster.move;

import dev.inlay.internal.text.Sha256;
import java.util.HashSet;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A set of names that the cluster stores during a move, for {@link ExistingData}. */
interface Marks {

    int BATCH = 256;

    /** What the keys of the marks begin with. */
    String prefix();

    Mono<Void> add(Set<String> keys);

    /** Those of the keys that are stored. Fails if one cannot be read. */
    Mono<Set<String>> present(Set<String> keys);

    Mono<Void> removeAll();

    /** By a hash, because stores limit the length of keys. */
    default String key(String name) {
        return prefix() + Sha256.hex(name);
    }

    /** Returns the number of the new marks. */
    default Mono<Long> replaceAll(Flux<String> names) {
        return removeAll()
                .thenMany(names.distinctUntilChanged().map(this::key).buffer(BATCH, HashSet::new))
                .concatMap(keys -> add(keys).thenReturn(keys.size()), 0)
                .reduce(0L, (sum, count) -> sum + count);
    }
}
