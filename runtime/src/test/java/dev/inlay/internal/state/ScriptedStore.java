package dev.inlay.internal.state;

import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A state store with values in a map that records requests. The next requests can be made to fail. */
public final class ScriptedStore implements StateStore {

    public final Map<String, StoredValue> values = new HashMap<>();
    public final List<Object> requests = new ArrayList<>();
    final Deque<Mono<Void>> script = new ArrayDeque<>();
    final Map<String, Throwable> badKeys = new HashMap<>();
    Set<StateFeature> features = Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.QUERY_API);
    int maxTransactionSize = Integer.MAX_VALUE;
    Throwable bulkFailure;

    /** Makes the next requests fail, one for each failure. */
    public void next(Throwable... failures) {
        for (Throwable failure : failures) {
            script.add(Mono.error(failure));
        }
    }

    private Mono<Void> scripted(Object request) {
        return Mono.defer(() -> {
            requests.add(request);
            Mono<Void> step = script.poll();
            return step == null ? Mono.empty() : step;
        });
    }

    @Override
    public Set<StateFeature> features() {
        return features;
    }

    @Override
    public int maxTransactionSize() {
        return maxTransactionSize;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return scripted(request).then(Mono.fromSupplier(() -> values.get(request.key())));
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return scripted(requests).thenMany(Flux.fromIterable(requests).flatMap(this::bulkGetOne));
    }

    private Mono<StoreGetResult> bulkGetOne(StoreGet request) {
        Throwable failure = badKeys.get(request.key());
        StoredValue value = values.get(request.key());
        if (failure != null) {
            return Mono.just(StoreGetResult.failed(request.key(), failure));
        }
        return value == null ? Mono.empty() : Mono.just(StoreGetResult.found(request.key(), value));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return scripted(request)
                .then(Mono.fromRunnable(
                        () -> values.put(request.key(), new StoredValue(request.value(), "etag-of-" + request.key()))));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return scripted(request).then(Mono.fromRunnable(() -> values.remove(request.key())));
    }

    @Override
    public Mono<Void> bulk(List<StoreOperation> operations) {
        return bulkFailure == null ? StateStore.super.bulk(operations) : Mono.error(bulkFailure);
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return scripted(operations);
    }

    @Override
    public boolean checksValues() {
        return true;
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        return scripted(query)
                .then(Mono.fromSupplier(() -> new StateQueryResult(
                        values.entrySet().stream()
                                .map(entry -> StoreGetResult.found(entry.getKey(), entry.getValue()))
                                .toList(),
                        "more",
                        Map.of())));
    }
}
