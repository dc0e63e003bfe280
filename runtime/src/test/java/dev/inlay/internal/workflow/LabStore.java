package dev.inlay.internal.workflow;

import dev.inlay.error.StateError;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The state store of a {@link Lab}. */
final class LabStore {

    final Map<String, StoredValue> values = new TreeMap<>();

    /** Gets the network of the writer, before and after each transaction. */
    Consumer<Faults> aroundWrite = writer -> {};

    int maxTransactionSize = Integer.MAX_VALUE;
    int writes;
    long operations;
    long calls;
    long writtenBytes;
    boolean isDown;

    /** Adds the keys of a resource, which has one line for each key with its value in base64. */
    void load(String resource) {
        try (InputStream lines = LabStore.class.getResourceAsStream(resource)) {
            new String(lines.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .forEach(entry -> values.put(
                            entry[0],
                            new StoredValue(StateValue.raw(Base64.getDecoder().decode(entry[1])), "1")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As one process sees it. */
    StateStore through(Faults network) {
        return new StateStore() {
            @Override
            public Set<StateFeature> features() {
                return Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL, StateFeature.KEYS_LIKE);
            }

            @Override
            public boolean checksValues() {
                return true;
            }

            @Override
            public int maxTransactionSize() {
                return maxTransactionSize;
            }

            @Override
            public Mono<StoredValue> get(StoreGet request) {
                return call(() -> values.get(request.key()));
            }

            @Override
            public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
                return call(() -> requests.stream()
                                .map(each -> new StoreGetResult(each.key(), values.get(each.key()), null))
                                .toList())
                        .flatMapIterable(results -> results);
            }

            /** Only for a pattern with one wildcard. */
            @Override
            public Flux<String> keysLike(String pattern) {
                String[] parts = pattern.split("%", -1);
                return call(() -> values.keySet().stream()
                                .filter(key -> key.startsWith(parts[0]) && key.endsWith(parts[1]))
                                .toList())
                        .flatMapIterable(keys -> keys);
            }

            @Override
            public Mono<Void> set(StoreSet request) {
                return transact(List.of(request));
            }

            @Override
            public Mono<Void> delete(StoreDelete request) {
                return transact(List.of(request));
            }

            @Override
            public Mono<Void> transact(List<StoreOperation> changes) {
                return transact(changes, List.of());
            }

            @Override
            public Mono<Void> transact(List<StoreOperation> changes, List<ExpectedValue> expected) {
                return call(() -> {
                    boolean wasDead = network.isDead();
                    aroundWrite.accept(network);
                    if (wasDead || !network.isDead()) {
                        execute(changes, expected);
                        aroundWrite.accept(network);
                    }
                    return null;
                });
            }

            private <T> Mono<T> call(Supplier<T> work) {
                calls++;
                return network.call(
                        () -> isDown ? Mono.error(unavailable()) : Mono.fromSupplier(work), LabStore::unavailable);
            }
        };
    }

    private static RuntimeException unavailable() {
        return new StateStoreUnavailableException(StateError.SAVE, "no reply", new IOException("no reply"));
    }

    private void execute(List<StoreOperation> changes, List<ExpectedValue> expected) {
        for (ExpectedValue each : expected) {
            if (!each.matches(values.get(each.key()))) {
                throw new UnexpectedValueException(each);
            }
        }
        writes++;
        operations += changes.size();
        for (StoreOperation change : changes) {
            if (change instanceof StoreSet set) {
                writtenBytes += set.value().bytes().length;
                values.put(set.key(), new StoredValue(set.value(), "1"));
            } else {
                values.remove(change.key());
            }
        }
    }
}
