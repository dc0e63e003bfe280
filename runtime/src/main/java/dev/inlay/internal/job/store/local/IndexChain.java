package dev.inlay.internal.job.store.local;

import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The pages of one part of the {@link JobIndex}, and the changes that are not in them yet. A new key goes to the first page with room.
 *
 * <p>Invariant: a page is created only after the one before it is stored as continued. Thread-safe, but updates must not overlap.
 */
final class IndexChain {

    private static final int MAX_CONFLICTS = 10;

    private final IntFunction<String> keyOfPage;
    private final Map<String, Integer> pageOfKey = new HashMap<>();
    private final BitSet fullPages = new BitSet();
    private final Set<String> added = new HashSet<>();
    private final Map<Integer, Set<String>> removedByPage = new HashMap<>();

    IndexChain(IntFunction<String> keyOfPage) {
        this.keyOfPage = keyOfPage;
    }

    /** Records a page that was read at the start. */
    synchronized void loaded(int number, IndexPage page) {
        Set<String> removed = removedFrom(number);
        page.keys().stream().filter(key -> !removed.contains(key)).forEach(key -> pageOfKey.put(key, number));
        fullPages.set(number, page.isFull());
    }

    /** Returns whether the key needs an update. */
    synchronized boolean add(String key) {
        boolean isNew = !pageOfKey.containsKey(key);
        if (isNew) {
            added.add(key);
        }
        return isNew;
    }

    synchronized void remove(String key) {
        Integer page = pageOfKey.remove(key);
        if (page != null) {
            removedByPage.computeIfAbsent(page, first -> new HashSet<>()).add(key);
        }
    }

    /** Writes the changes up to now. */
    synchronized Mono<Void> update(StateStore store) {
        Update update = new Update(store, new HashSet<>(added));
        return Flux.fromIterable(new TreeSet<>(removedByPage.keySet()))
                .concatMap(update::change)
                .then(Mono.defer(update::addRest));
    }

    private synchronized int firstPageWithRoom() {
        return fullPages.nextClearBit(0);
    }

    private synchronized Set<String> removedFrom(int page) {
        return new HashSet<>(removedByPage.getOrDefault(page, Set.of()));
    }

    private synchronized void stored(int number, IndexPage page, List<String> additions, Set<String> removals) {
        removedByPage.computeIfPresent(number, (same, removed) -> {
            removed.removeAll(removals);
            return removed.isEmpty() ? null : removed;
        });
        for (String key : additions) {
            added.remove(key);
            pageOfKey.put(key, number);
        }
        fullPages.set(number, page.isFull());
    }

    /** The store may have lost its data, and then nothing would lead to a new page. */
    private synchronized void checkPageBefore(int missing) {
        removedByPage.remove(missing);
        fullPages.clear(missing - 1);
    }

    /** Changes one page after the other. */
    private final class Update {

        private final StateStore store;
        private final Set<String> unplaced;

        /** The page behind the last one that this update has found to be continued. */
        private int reachable;

        Update(StateStore store, Set<String> unplaced) {
            this.store = store;
            this.unplaced = unplaced;
        }

        Mono<Void> addRest() {
            return unplaced.isEmpty()
                    ? Mono.empty()
                    : change(firstPageWithRoom()).then(Mono.defer(this::addRest));
        }

        Mono<Void> change(int number) {
            return Mono.defer(() -> store.get(new StoreGet(keyOfPage.apply(number))))
                    .singleOptional()
                    .flatMap(present -> present.isPresent() || number == 0 || number == reachable
                            ? write(number, present.orElse(null))
                            : Mono.<Void>fromRunnable(() -> checkPageBefore(number)))
                    .retryWhen(Retry.max(MAX_CONFLICTS)
                            .filter(EtagMismatchException.class::isInstance)
                            .onRetryExhaustedThrow((spec, last) -> last.failure()));
        }

        private Mono<Void> write(int number, @Nullable StoredValue present) {
            String pageKey = keyOfPage.apply(number);
            IndexPage before = IndexPage.decode(pageKey, present);
            Set<String> keys = new LinkedHashSet<>(before.keys());
            Set<String> removals = removedFrom(number);
            keys.removeAll(removals);
            List<String> additions = new ArrayList<>();
            for (String key : unplaced) {
                if (keys.size() < IndexPage.MAX_KEYS || keys.contains(key)) {
                    keys.add(key);
                    additions.add(key);
                }
            }
            IndexPage after =
                    new IndexPage(List.copyOf(keys), before.isContinued() || additions.size() < unplaced.size());
            StoreSet write = new StoreSet(
                    pageKey,
                    after.encode(),
                    present == null ? null : present.etag(),
                    Concurrency.FIRST_WRITE,
                    Consistency.UNSPECIFIED,
                    null,
                    Map.of());
            return store.set(write).doOnSuccess(done -> {
                additions.forEach(unplaced::remove);
                reachable = after.isContinued() ? number + 1 : 0;
                stored(number, after, additions, removals);
            });
        }
    }
}
