package dev.inlay.internal.job.store.local;

import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A store with ETags. */
public final class MemoryStore implements StateStore {

    public final Map<String, StoredValue> values = new TreeMap<>();
    public boolean listsKeys = true;
    long writtenBytes;
    private int writes;

    @Override
    public Set<StateFeature> features() {
        return listsKeys ? Set.of(StateFeature.ETAG, StateFeature.KEYS_LIKE) : Set.of(StateFeature.ETAG);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return Mono.fromSupplier(() -> value(request.key()));
    }

    private synchronized @Nullable StoredValue value(String key) {
        return values.get(key);
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return Mono.fromRunnable(() -> write(request));
    }

    private synchronized void write(StoreSet request) {
        StoredValue present = values.get(request.key());
        boolean isConditional = request.concurrency() == Concurrency.FIRST_WRITE;
        if (isConditional && !Objects.equals(request.etag(), present == null ? null : present.etag())) {
            throw new EtagMismatchException(request.key(), request.etag(), null);
        }
        writtenBytes += request.value().bytes().length;
        values.put(request.key(), new StoredValue(request.value(), Integer.toString(++writes)));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return Mono.fromRunnable(() -> remove(request.key()));
    }

    private synchronized void remove(String key) {
        values.remove(key);
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        String prefix = pattern.substring(0, pattern.length() - 1).replaceAll("\\\\(.)", "$1");
        return Flux.defer(() -> Flux.fromIterable(
                values.keySet().stream().filter(key -> key.startsWith(prefix)).toList()));
    }
}
