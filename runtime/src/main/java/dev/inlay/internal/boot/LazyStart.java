package dev.inlay.internal.boot;

import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Starts a part of the runtime when the first caller needs it. Concurrent callers share one attempt, which none of them can cancel. After
 * a failure, the next caller makes a new attempt. Thread-safe and non-blocking.
 */
final class LazyStart {

    private final Mono<Void> work;
    private final ThreadFactory threads = DetachedThreads.factory("inlay-start");
    private final TimeSource time;
    private volatile boolean isStarted;

    // Guarded by this.
    private @Nullable Mono<Void> attempt;
    private boolean isClosed;

    /** @param work is subscribed to on a new thread, so it may block, and threads that it creates inherit nothing from a caller */
    LazyStart(Mono<Void> work, TimeSource time) {
        this.work = ApplicationCode.guard(work);
        this.time = time;
    }

    /** Completes when the part has started. Fails with the error of the attempt, or if {@link #close} has preceded it. */
    Mono<Void> start() {
        return Mono.defer(() -> isStarted ? Mono.empty() : Handoff.fromIo(attempt(), time.detachedScheduler()));
    }

    private synchronized Mono<Void> attempt() {
        if (attempt != null) {
            return attempt;
        } else if (isClosed) {
            return Mono.error(new IllegalStateException("this instance is shutting down"));
        }
        Sinks.Empty<Void> outcome = Sinks.empty();
        threads.newThread(() -> run(outcome)).start();
        attempt = outcome.asMono();
        return attempt;
    }

    private void run(Sinks.Empty<Void> outcome) {
        work.subscribe(null, error -> fail(outcome, error), () -> {
            isStarted = true;
            outcome.tryEmitEmpty();
        });
    }

    private void fail(Sinks.Empty<Void> outcome, Throwable error) {
        synchronized (this) {
            attempt = null;
        }
        outcome.tryEmitError(error);
    }

    /** Refuses further attempts, and completes when one in progress has ended. Then the caller can close what has started. */
    Mono<Void> close() {
        return Mono.defer(() -> {
            synchronized (this) {
                isClosed = true;
                return attempt == null ? Mono.empty() : attempt.onErrorComplete();
            }
        });
    }
}
