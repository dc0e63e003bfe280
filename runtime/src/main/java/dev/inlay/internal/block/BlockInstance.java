package dev.inlay.internal.block;

import java.util.List;
import reactor.core.publisher.Mono;

/**
 * A building block in one runtime. Its clients can be used immediately. Calls to the application start with
 * {@link #startInbound()} when the application becomes healthy, and stop with {@link #stopInbound()} when it becomes
 * unhealthy or the runtime stops; this can repeat. {@link #close()} is called once at the end.
 *
 * <p>Thread-safe.
 *
 * @param <S> the settings that the block reads from manifests
 */
public interface BlockInstance<S> {

    /** The clients of this block. Callers find them by type. */
    List<Object> clients();

    /** Gives access to the clients of all blocks. Called once, when all have been created. */
    default void connect(BlockClients blocks) {}

    /** Applies the settings of changed manifests. */
    default void reload(S settings) {}

    /** The internal port is open, so that other instances can call this one. */
    default void portOpened() {}

    /** Starts to call the application, for example for subscriptions. Does not wait for backing services. */
    default Mono<Void> startInbound() {
        return Mono.empty();
    }

    /**
     * Stops calling the application, and completes when the calls in progress have ended. Must also work if
     * {@link #startInbound()} was not called or was cancelled.
     */
    default Mono<Void> stopInbound() {
        return Mono.empty();
    }

    /**
     * The first step of a shutdown, which all blocks take at the same time: accepts no more work from outside, and completes when
     * the work in progress has ended. What that work may need from this block stays available until {@link #endInbound()}.
     */
    default Mono<Void> drainInbound() {
        return Mono.empty();
    }

    /**
     * Stops calling the application for good, also where that does not depend on its health, as with streams that it has
     * opened. Otherwise like {@link #stopInbound()}. Follows {@link #drainInbound()}.
     */
    default Mono<Void> endInbound() {
        return stopInbound();
    }

    /** Stops the calls that have outlasted the time for {@link #endInbound()}, and completes when their code has ended. */
    default Mono<Void> abortInbound() {
        return Mono.empty();
    }

    /** Drops what this block holds in memory for the application, between two tests. No call is in progress. */
    default Mono<Void> reset() {
        return Mono.empty();
    }

    /** Releases the resources of this block. The components are already closed. */
    default Mono<Void> close() {
        return Mono.empty();
    }
}
