package dev.inlay.internal.call;

import dev.inlay.internal.concurrent.Ending;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Stops one call. Unlike a cancellation, it waits for a thread that is in the method. Thread-safe. */
public final class CallStop {

    private @Nullable Thread thread;
    private volatile @Nullable Throwable reason;

    /**
     * Fails the call with the first reason.
     *
     * @param meanwhile gets the interrupted thread, and runs until the method has returned
     */
    public Mono<Void> on(Mono<Throwable> reasons, Mono<Void> call, Function<Thread, Mono<Void>> meanwhile) {
        return Mono.firstWithSignal(
                reasons.flatMap(this::stop).flatMap(meanwhile).then(Mono.never()),
                Ending.of(call, none -> {}, failure -> Objects.requireNonNullElse(reason, failure)));
    }

    private synchronized Mono<Thread> stop(Throwable cause) {
        reason = cause;
        if (thread == null) {
            return Mono.error(cause);
        }
        thread.interrupt();
        return Mono.just(thread);
    }

    /** Runs the blocking part of the call on this thread. */
    public @Nullable Object run(Callable<@Nullable Object> code) throws Exception {
        Object result;
        try {
            setThread(Thread.currentThread());
            checkNotStopped();
            result = code.call();
        } finally {
            setThread(null);
        }
        if (reason != null && result instanceof Future<?> future) {
            future.cancel(true);
        }
        checkNotStopped();
        return result;
    }

    private synchronized void setThread(@Nullable Thread running) {
        thread = running;
    }

    private void checkNotStopped() {
        if (reason != null) {
            throw new CancellationException("the call was stopped");
        }
    }
}
