package dev.inlay.internal.block;

import dev.inlay.internal.app.AppHealth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The building blocks of one runtime. Thread-safe. */
public final class BlockInstances implements BlockClients {

    private final List<Entry<?>> entries;
    private final List<Object> clients;
    private final InboundLifecycle inbound;

    private record Entry<S>(BuildingBlock<S> block, BlockInstance<S> instance) {

        static <S> Entry<S> create(BuildingBlock<S> block, BlockSettings settings, BlockContext context) {
            return new Entry<>(block, block.create(context, settings.of(block)));
        }

        void reload(BlockSettings settings) {
            instance.reload(settings.of(block));
        }
    }

    private BlockInstances(List<Entry<?>> entries, Predicate<BuildingBlock<?>> mayCall) {
        this.entries = entries;
        this.clients = entries.stream()
                .flatMap(entry -> entry.instance().clients().stream())
                .toList();
        this.inbound = new InboundLifecycle(
                entries.stream()
                        .filter(entry -> mayCall.test(entry.block()))
                        .<BlockInstance<?>>map(Entry::instance)
                        .toList(),
                entries.stream().<BlockInstance<?>>map(Entry::instance).toList());
    }

    /** Creates the blocks of these settings, in their order. */
    public static BlockInstances create(BlockSettings settings, BlockContext context) {
        return create(settings, context, block -> true);
    }

    /** @param mayCall selects the blocks that {@link #startInbound} starts */
    public static BlockInstances create(
            BlockSettings settings, BlockContext context, Predicate<BuildingBlock<?>> mayCall) {
        List<Entry<?>> entries = new ArrayList<>();
        settings.blocks().forEach(block -> entries.add(Entry.create(block, settings, context)));
        BlockInstances instances = new BlockInstances(entries, mayCall);
        entries.forEach(entry -> entry.instance().connect(instances));
        return instances;
    }

    @Override
    public <T> T client(Class<T> type) {
        return findClient(type)
                .orElseThrow(
                        () -> new IllegalArgumentException("no building block has a client of type " + type.getName()));
    }

    /** Empty if the runtime does not have the block. */
    public <T> Optional<T> findClient(Class<T> type) {
        return clients.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** The internal port is open. Must be called before the blocks start to call the application. */
    public void portOpened() {
        entries.forEach(entry -> entry.instance().portOpened());
    }

    /** Applies the settings of changed manifests to all blocks. */
    public void reload(BlockSettings settings) {
        entries.forEach(entry -> entry.reload(settings));
    }

    /**
     * Allows the blocks to call the application whenever it is healthy. Completes when they have started, or
     * immediately if the application is not healthy yet. Only the first call has an effect.
     */
    public Mono<Void> startInbound(AppHealth health) {
        return inbound.start(health);
    }

    /** Stops calling the application for good, and completes when the calls in progress have ended. */
    public Mono<Void> stopInbound() {
        return drainInbound().then(endInbound());
    }

    /** The first step of {@link #stopInbound}; see {@link BlockInstance#drainInbound}. */
    public Mono<Void> drainInbound() {
        return inbound.drain();
    }

    /** The second step of {@link #stopInbound}. */
    public Mono<Void> endInbound() {
        return inbound.end();
    }

    /** See {@link BlockInstance#abortInbound()}. */
    public Mono<Void> abortInbound() {
        return Mono.when(
                entries.stream().map(entry -> entry.instance().abortInbound()).toList());
    }

    /** See {@link BlockInstance#reset()}. */
    public Mono<Void> reset() {
        return Flux.fromIterable(entries)
                .concatMap(entry -> entry.instance().reset())
                .then();
    }

    /** Closes the blocks in reverse order. */
    public Mono<Void> close() {
        List<Entry<?>> reversed = new ArrayList<>(entries);
        Collections.reverse(reversed);
        return Flux.fromIterable(reversed)
                .concatMap(entry -> entry.instance().close())
                .then();
    }
}
