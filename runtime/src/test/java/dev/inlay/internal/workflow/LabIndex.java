package dev.inlay.internal.workflow;

import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowIndex.Change;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.state.WorkflowRow.Position;
import dev.inlay.state.StateStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** The index of the state store of a {@link Lab}, if that is to have one. */
final class LabIndex {

    final Map<String, Change> stored = new HashMap<>();

    /** Every change that has arrived, for a test that repeats it late. */
    final List<Change> received = new ArrayList<>();

    /** Gets the network of the writer, before and after each write. */
    Consumer<Faults> aroundWrite = writer -> {};

    boolean exists;
    RuntimeException failure;
    int writes;
    int mostSearchesAtATime;

    private int searches;

    private final Map<String, Instant> tombstones = new HashMap<>();

    /** The same store with this index, as one process sees it. */
    StateStore addTo(StateStore store, Faults network) {
        return (StateStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StateStore.class, IndexedStore.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "workflowIndex" -> Mono.just(new Client(network));
                    case "equals" -> proxy == arguments[0];
                    default -> method.invoke(store, arguments);
                });
    }

    Set<Long> apply(List<Change> changes, Instant now) {
        Set<Long> applied = new HashSet<>();
        for (Change change : changes) {
            Change old = stored.get(change.instanceId());
            if (change.expected() == (old == null ? WorkflowIndex.ABSENT : old.revision())) {
                stored.put(change.instanceId(), change);
                tombstones.compute(change.instanceId(), (id, earlier) -> change.row() == null ? now : null);
                applied.add(change.revision());
            }
        }
        return applied;
    }

    private final class Client implements WorkflowIndex {

        private final Faults network;

        Client(Faults network) {
            this.network = network;
        }

        @Override
        public Mono<Map<String, Long>> revisions(List<String> instanceIds) {
            return call(() -> instanceIds.stream()
                    .filter(stored::containsKey)
                    .collect(Collectors.toMap(id -> id, id -> stored.get(id).revision())));
        }

        @Override
        public Mono<Set<Long>> write(List<Change> changes, Instant now) {
            return call(() -> {
                boolean wasDead = network.isDead();
                aroundWrite.accept(network);
                if (!wasDead && network.isDead()) {
                    return Set.of();
                }
                writes++;
                received.addAll(changes);
                Set<Long> applied = apply(changes, now);
                aroundWrite.accept(network);
                return applied;
            });
        }

        @Override
        public Mono<List<WorkflowRow>> find(WorkflowFilter filter, int limit) {
            return call(() -> stored.values().stream()
                            .map(Change::row)
                            .filter(Objects::nonNull)
                            .filter(filter::matches)
                            .sorted(Comparator.comparing(WorkflowRow::position, Position.NEWEST_FIRST))
                            .limit(limit)
                            .toList())
                    .doFirst(() -> mostSearchesAtATime = Math.max(mostSearchesAtATime, ++searches))
                    .doOnTerminate(() -> searches--);
        }

        @Override
        public Mono<Void> deleteTombstones(Instant before) {
            return call(() -> tombstones
                            .entrySet()
                            .removeIf(each -> each.getValue().isBefore(before) && stored.remove(each.getKey()) != null))
                    .then();
        }

        private <T> Mono<T> call(Supplier<T> work) {
            return network.call(
                    () -> failure == null ? Mono.fromSupplier(work) : Mono.error(failure),
                    () -> new RuntimeException(new IOException("no reply")));
        }
    }
}
