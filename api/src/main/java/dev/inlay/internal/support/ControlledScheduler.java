package dev.inlay.internal.support;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The scheduler of a test that moves the time itself. Time may only move while nothing runs, so the runtime tells it what happens
 * outside of its tasks, and what only waits.
 */
public interface ControlledScheduler extends Scheduler {

    /** The scheduler whose work the current thread is doing. */
    ThreadLocal<@Nullable ControlledScheduler> CURRENT = new ThreadLocal<>();

    /** The wall clock. Unlike {@link #now}, it goes back between tests. */
    Instant instant();

    /**
     * Work that ends by itself, on any thread. It is idle only while other work or a wait that it has started is.
     *
     * @param description empty if the work around it or within it has one
     */
    <T> Mono<T> work(Supplier<String> description, Mono<T> work);

    /** A result that other work brings about. */
    <T> Mono<T> waitFor(Mono<T> result);

    /** A delay that a caller waits for. Fails when the test ends. */
    Mono<Long> pause(Duration delay);
}
