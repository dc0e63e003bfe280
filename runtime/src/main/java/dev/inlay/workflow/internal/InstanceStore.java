package dev.inlay.workflow.internal;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.RawActorClient.StateChange;
import dev.inlay.actor.internal.FencedState;
import dev.inlay.actor.internal.RuntimeActors;
import dev.inlay.protocol.internal.workflow.BackendWorkflowStateMetadata;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import dev.inlay.workflow.internal.core.Commit;
import dev.inlay.workflow.internal.core.Instance;
import dev.inlay.workflow.internal.core.Refusal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads and writes one workflow for one activation. One call at a time, and none after a failure. */
final class InstanceStore {

    private static final int MAX_READS = 10;

    private final String id;
    private final FencedState state;
    private final Function<List<String>, Mono<Map<String, StoredValue>>> peek;

    /** daprd ignores the fence, but changes the metadata. */
    private final boolean expectsMetadata;

    private volatile @Nullable StateValue metadata;
    private volatile boolean isUnclaimed;

    InstanceStore(ActorKey actor, RuntimeActors actors, boolean expectsMetadata) {
        this.id = actor.id();
        this.state = actors.stateOf(actor);
        this.peek = keys -> actors.peek(actor, keys);
        this.expectsMetadata = expectsMetadata;
    }

    FencedState state() {
        return state;
    }

    Mono<Instance> load() {
        return state.canCreate(StateLayout.METADATA).flatMap(isNew -> {
            isUnclaimed = isNew;
            return isNew ? Mono.just(new Instance(id)) : read(id, state::read, value -> metadata = value);
        });
    }

    /** Reads a workflow without activating it. */
    static Mono<Instance> peek(ActorKey actor, RuntimeActors actors) {
        return read(actor.id(), keys -> actors.peek(actor, keys), value -> {});
    }

    /** Reads the metadata before and after the events, because a commit can come between. */
    private static Mono<Instance> read(
            String id, Function<List<String>, Mono<Map<String, StoredValue>>> source, Consumer<StateValue> onMetadata) {
        Mono<Instance> attempt = metadata(source).flatMap(before -> {
            if (before.isEmpty()) {
                return Mono.just(new Instance(id));
            }
            BackendWorkflowStateMetadata counts =
                    StateLayout.metadata(id, before.get().bytes());
            return source.apply(StateLayout.keys(counts)).flatMap(values -> metadata(source)
                    .filter(after -> isEqual(after.orElse(null), before.get()) || onlyGrew(id, counts, after))
                    .doOnNext(after -> onMetadata.accept(before.get()))
                    .map(after -> StateLayout.decode(id, counts, values)));
        });
        return attempt.repeatWhenEmpty(repeats -> repeats.take(MAX_READS))
                .switchIfEmpty(Mono.error(Refusal.RETRY::exception));
    }

    /** Within a generation, the events of the history do not change. */
    private static boolean onlyGrew(String id, BackendWorkflowStateMetadata before, Optional<StateValue> after) {
        return before.getInboxLength() == 0
                && after.isPresent()
                && StateLayout.metadata(id, after.get().bytes()).getGeneration() == before.getGeneration();
    }

    private static Mono<Optional<StateValue>> metadata(Function<List<String>, Mono<Map<String, StoredValue>>> source) {
        return Mono.defer(() -> source.apply(List.of(StateLayout.METADATA)))
                .map(values ->
                        Optional.ofNullable(values.get(StateLayout.METADATA)).map(StoredValue::value));
    }

    private static boolean isEqual(@Nullable StateValue one, @Nullable StateValue other) {
        return one == null || other == null ? one == null && other == null : Arrays.equals(one.bytes(), other.bytes());
    }

    /** Fails if another activation has changed the workflow. */
    Mono<Void> checkCurrent() {
        return metadata(peek)
                .flatMap(stored -> isEqual(stored.orElse(null), metadata)
                        ? Mono.empty()
                        : Mono.error(
                                new IllegalStateException("another instance has changed the workflow '" + id + "'")));
    }

    /** Fails if another activation has the fence. Afterwards no earlier one can write. */
    Mono<Void> checkFence() {
        return transact(List.of());
    }

    /** @param before does not have the commit yet */
    Mono<Void> write(Instance before, Commit commit) {
        return write(StateLayout.writes(before, commit));
    }

    Mono<Void> purge(Instance instance) {
        return write(StateLayout.purge(instance));
    }

    private Mono<Void> write(StateLayout.Writes writes) {
        List<StateChange> all = writes.all();
        Runnable written = () -> metadata = writes.metadata();
        return state.maxChanges()
                .flatMap(limit -> all.size() <= limit
                        ? transact(all).doOnSuccess(done -> written.run())
                        : inParts(writes.hidden(), limit)
                                .then(transact(writes.atomic()).doOnSuccess(done -> written.run()))
                                .then(inParts(writes.obsolete(), limit)));
    }

    private Mono<Void> inParts(List<StateChange> changes, int limit) {
        return Flux.fromIterable(changes)
                .buffer(limit)
                .concatMap(this::transact)
                .then();
    }

    private Mono<Void> transact(List<StateChange> changes) {
        return Mono.defer(() -> {
            if (isUnclaimed) {
                isUnclaimed = false;
                return state.create(StateLayout.METADATA, changes);
            }
            return state.write(changes, expectsMetadata ? new ExpectedValue(StateLayout.METADATA, metadata) : null);
        });
    }
}
