package dev.inlay.internal.network.api.http;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Counts the requests in progress.
 *
 * <p>Invariant: {@code count} is their number, plus {@link #OPEN} until {@link #drain} is called. So it becomes zero
 * only once: when the last request ends after that.
 */
final class ActiveRequests {

    private static final long OPEN = 1L << 62;

    private final AtomicLong count = new AtomicLong(OPEN);
    private final Sinks.Empty<Void> drained = Sinks.empty();

    void begin() {
        count.incrementAndGet();
    }

    void end() {
        emitIfDrained(count.decrementAndGet());
    }

    boolean isDraining() {
        return count.get() < OPEN / 2;
    }

    /** Completes when no request is in progress, or after the time limit. */
    Mono<Void> drain(Duration limit, Scheduler scheduler) {
        return Mono.defer(() -> {
            if (!isDraining()) {
                emitIfDrained(count.addAndGet(-OPEN));
            }
            return drained.asMono().timeout(limit, Mono.empty(), scheduler);
        });
    }

    private void emitIfDrained(long now) {
        if (now == 0) {
            drained.tryEmitEmpty();
        }
    }
}
