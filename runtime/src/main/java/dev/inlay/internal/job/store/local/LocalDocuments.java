package dev.inlay.internal.job.store.local;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.job.control.RunHistory;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.text.Sha256;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The documents of a {@link LocalJobStore}. They are in memory, and the state store follows. Thread-safe. */
public final class LocalDocuments implements DocumentStore {

    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);
    private static final int PARALLEL_DELETES = 16;

    /** The JSON document in the state store. */
    record Stored(String key, String content, Instant expiry) {}

    private final StateDocuments storage;
    private final long maxBytes;
    private final TimeSource time;
    private final NavigableMap<String, Stored> documents = new TreeMap<>();
    private final LatestWrites<String> writes = new LatestWrites<>(this::store);
    private final Mono<Boolean> loaded;
    private long bytes;
    private Instant nextExpiry = Instant.MIN;

    /** @param maxBytes past this size, the oldest runs of all methods are evicted */
    public LocalDocuments(StateDocuments storage, long maxBytes, TimeSource time) {
        this.storage = storage;
        this.maxBytes = maxBytes;
        this.time = time;
        this.loaded = storage.load(LocalDocuments::decode)
                .doOnNext(this::put)
                .then(Mono.just(true))
                .cacheInvalidateIf(done -> false);
    }

    static Stored decode(String key, byte[] json) {
        return SchedulerDocuments.decode(key, new String(json, StandardCharsets.UTF_8), Stored.class);
    }

    private <T> Mono<T> locked(Supplier<Mono<T>> access) {
        return loaded.flatMap(ready -> {
                    synchronized (this) {
                        return access.get();
                    }
                })
                .onErrorMap(error -> new StoreException(error, true));
    }

    private synchronized void put(Stored document) {
        forget(document.key());
        documents.put(document.key(), document);
        bytes += sizeOf(document);
    }

    /** The entries of labels are limited by the number of tasks, and must not evict the history. */
    private static int sizeOf(Stored document) {
        return document.key().startsWith(SchedulerDocuments.LABELS)
                ? 0
                : document.content().length();
    }

    private void forget(String key) {
        Stored removed = documents.remove(key);
        bytes -= removed == null ? 0 : sizeOf(removed);
    }

    /** By a hash, because state stores restrict the length and the characters of keys. */
    private synchronized Mono<Void> store(String key) {
        Stored current = documents.get(key);
        return current == null
                ? storage.delete(Sha256.hex(key))
                : storage.save(Sha256.hex(key), () -> JsonCodec.standard().encode(current));
    }

    @Override
    public Mono<List<Document>> read(KeyRange range, int limit) {
        return locked(() -> Mono.just(within(range)
                .limit(limit)
                .map(found -> new Document(found.key(), found.content()))
                .toList()));
    }

    private Stream<Stored> within(KeyRange range) {
        return JobTable.lazily(documents.subMap(range.from(), range.to()).values());
    }

    @Override
    public Mono<Boolean> write(String key, @Nullable String expected, String content, Instant expiry) {
        return locked(() -> {
            Stored present = documents.get(key);
            if (expected != null && !expected.equals(present == null ? "" : present.content())) {
                return Mono.just(false);
            }
            put(new Stored(key, content, expiry));
            return Mono.when(writes.write(key), evict()).thenReturn(true);
        });
    }

    /** With each write, because a timer would keep virtual time from skipping years. */
    private Mono<Void> evict() {
        Instant now = time.now();
        List<Mono<Void>> deletions = new ArrayList<>();
        if (now.isAfter(nextExpiry)) {
            nextExpiry = now.plus(EXPIRY_INTERVAL);
            deletions.add(removeExpired(now));
        }
        if (bytes > maxBytes) {
            Iterator<Stored> oldestFirst = within(KeyRange.of(SchedulerDocuments.RUNS))
                    // The long logs for searches give way first, so that they evict no failure.
                    .sorted(Comparator.comparing((Stored each) -> !RunHistory.isForSearches(each.key()))
                            .thenComparing(Stored::expiry))
                    .toList()
                    .iterator();
            while (bytes > maxBytes && oldestFirst.hasNext()) {
                deletions.add(remove(Stream.of(oldestFirst.next())));
            }
        }
        return Flux.concat(deletions).then();
    }

    @Override
    public Mono<Void> delete(KeyRange range) {
        return locked(() -> remove(within(range)));
    }

    @Override
    public Mono<Void> expire(Instant now) {
        return locked(() -> removeExpired(now));
    }

    private Mono<Void> removeExpired(Instant now) {
        return remove(documents.values().stream()
                .filter(document -> !document.expiry().isAfter(now)));
    }

    private Mono<Void> remove(Stream<Stored> removed) {
        List<String> keys = removed.map(Stored::key).toList();
        keys.forEach(this::forget);
        return Flux.fromIterable(keys).flatMap(writes::write, PARALLEL_DELETES).then();
    }
}
