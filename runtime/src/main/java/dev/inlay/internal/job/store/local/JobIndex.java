package dev.inlay.internal.job.store.local;

import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The keys of all stored jobs, for stores that cannot list keys. Its hash assigns a key to a chain of pages of a limited size, so the
 * cost of a new job does not depend on how many there are.
 *
 * <p>Invariant: a key is in the index before its job is stored. A key without a job means nothing: deleted jobs are removed
 * from a chain when it is written for another reason. Pages are written under their ETags, so the keys of another
 * process that uses the same ones are kept. Thread-safe.
 */
final class JobIndex {

    /** The documents of a chain have numbers that are this far apart. */
    private static final int CHAINS = 64;

    private static final int PARALLELISM = 10;

    private final String prefix;
    private final Supplier<Mono<StateStore>> store;
    private final List<IndexChain> chains;
    private final LatestWrites<IndexChain> updates;

    /** @param prefix the beginning of the documents' keys */
    JobIndex(String prefix, Supplier<Mono<StateStore>> store) {
        this.prefix = prefix;
        this.store = store;
        this.chains = IntStream.range(0, CHAINS)
                .mapToObj(chain -> new IndexChain(page -> prefix + (chain + page * CHAINS)))
                .toList();
        this.updates = new LatestWrites<>(chain -> store.get().flatMap(chain::update));
    }

    private record Document(int number, IndexPage page) {}

    private IndexChain chainOf(String key) {
        return chains.get(Math.floorMod(key.hashCode(), CHAINS));
    }

    /** Reads all keys. */
    Flux<String> load() {
        return read(IntStream.range(0, CHAINS))
                .expand(documents -> read(documents.stream()
                        .filter(document -> document.page().isContinued())
                        .mapToInt(document -> document.number() + CHAINS)))
                .concatMapIterable(documents -> documents)
                .concatMapIterable(document -> {
                    chains.get(document.number() % CHAINS).loaded(document.number() / CHAINS, document.page());
                    return document.page().keys();
                });
    }

    /** Empty without numbers. */
    private Mono<List<Document>> read(IntStream numbers) {
        List<StoreGet> reads =
                numbers.mapToObj(number -> new StoreGet(prefix + number)).toList();
        return reads.isEmpty()
                ? Mono.empty()
                : store.get()
                        .flatMap(ready -> ready.bulkGet(reads, PARALLELISM)
                                .map(this::document)
                                .collectList());
    }

    private Document document(StoreGetResult result) {
        if (result.error() != null) {
            throw new IllegalStateException("the index of jobs cannot be read: " + result.key(), result.error());
        }
        return new Document(
                Integer.parseInt(result.key().substring(prefix.length())),
                IndexPage.decode(result.key(), result.value()));
    }

    /** Adds the key of a job that is about to be stored. */
    Mono<Void> add(String key) {
        return Mono.defer(() -> {
            IndexChain chain = chainOf(key);
            return chain.add(key) ? updates.write(chain) : Mono.empty();
        });
    }

    /** Removes the key of a deleted job, with the next write of its chain. */
    void remove(String key) {
        chainOf(key).remove(key);
    }
}
