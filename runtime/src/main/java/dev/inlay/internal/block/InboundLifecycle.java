package dev.inlay.internal.block;

import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.support.ErrorMessages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Starts and stops the building blocks' calls to the application, depending on its health.
 *
 * <p>Invariants: blocks start in their order and stop in reverse order; starts and stops never overlap; nothing starts
 * after {@link #drain()}. If a block fails to start or stop, the others are not affected.
 */
final class InboundLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(InboundLifecycle.class);

    private final List<BlockInstance<?>> blocks;
    private final List<BlockInstance<?>> reversed;
    private final Disposable.Swap changes = Disposables.swap();
    private final AtomicBoolean isStarted = new AtomicBoolean();

    /** @param blocks those that are started; all are stopped */
    InboundLifecycle(List<BlockInstance<?>> blocks, List<BlockInstance<?>> all) {
        this.blocks = blocks;
        List<BlockInstance<?>> opposite = new ArrayList<>(all);
        Collections.reverse(opposite);
        this.reversed = opposite;
    }

    Mono<Void> start(AppHealth health) {
        return Mono.defer(() -> {
            if (changes.isDisposed() || isStarted.getAndSet(true)) {
                return Mono.empty();
            }
            Sinks.Empty<Void> started = Sinks.empty();
            boolean isHealthy = health.isHealthy();
            changes.update(health.states()
                    .distinctUntilChanged()
                    .concatMap(healthy -> healthy
                            ? startAll().doFinally(end -> started.tryEmitEmpty())
                            : stopAll(BlockInstance::stopInbound))
                    .subscribe());
            return isHealthy ? started.asMono() : Mono.empty();
        });
    }

    /** One after the other, the blocks would accept new work while the first ones drain, and their times would add up. */
    Mono<Void> drain() {
        return Mono.defer(() -> {
            changes.dispose();
            return Flux.fromIterable(reversed)
                    .flatMap(block -> Mono.defer(block::drainInbound).onErrorResume(error -> failed("stopped", error)))
                    .then();
        });
    }

    /** Must follow {@link #drain()}. */
    Mono<Void> end() {
        return stopAll(BlockInstance::endInbound);
    }

    private Mono<Void> startAll() {
        return Flux.fromIterable(blocks)
                .concatMap(block -> Mono.defer(block::startInbound).onErrorResume(error -> failed("started", error)))
                .then();
    }

    private Mono<Void> stopAll(Function<BlockInstance<?>, Mono<Void>> stop) {
        return Flux.fromIterable(reversed)
                .concatMap(
                        block -> Mono.defer(() -> stop.apply(block)).onErrorResume(error -> failed("stopped", error)))
                .then();
    }

    private static Mono<Void> failed(String change, Throwable error) {
        LOG.error("Calls to the application could not be {}: {}", change, ErrorMessages.of(error), error);
        return Mono.empty();
    }
}
