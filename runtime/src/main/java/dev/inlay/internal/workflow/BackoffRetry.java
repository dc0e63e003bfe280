package dev.inlay.internal.workflow;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.Jitter;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.function.Predicate;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Retries with exponential back-off. Unlike Reactor's, its jitter is seeded by the clock, so that it repeats in virtual time. */
final class BackoffRetry {

    private BackoffRetry() {}

    /** @param retries is asked after each failure, and again before the next attempt */
    static Retry of(Backoff backoff, Predicate<Throwable> retries, TimeSource time) {
        return Retry.from(signals -> signals.concatMap(signal -> {
            Throwable failure = signal.failure();
            Duration delay = backoff.after((int) Math.min(signal.totalRetries() + 1, Integer.MAX_VALUE));
            return Mono.just(failure)
                    .filter(retries)
                    .delayElement(Jitter.shorten(delay, 0.25, time.nanoTime()), time.scheduler())
                    .filter(retries)
                    .switchIfEmpty(Mono.error(failure));
        }));
    }
}
