package dev.inlay.internal.component;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/** Repeats the initialization of a component in the background, after the init timeout. Thread-safe. */
final class Recovery {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);
    private static final int MAX_DOUBLINGS = 3;

    private final TimeSource time;
    private final Sinks.Many<Boolean> wakeUps = Sinks.many().multicast().directBestEffort();
    private final Sinks.Many<Throwable> failures = Sinks.many().multicast().directBestEffort();

    Recovery(TimeSource time) {
        this.time = time;
    }

    /** Repeats an attempt with increasing pauses until it succeeds. */
    <T> Mono<T> repeat(Mono<T> attempt) {
        return pause(FIRST_PAUSE)
                .then(attempt.doOnError(failures::tryEmitNext)
                        .retryWhen(Retry.from(
                                retries -> retries.concatMap(retry -> pause(pauseAfter(retry.totalRetries()))))));
    }

    /** Random, so that many instances do not ask a server at the same moment. */
    private static Duration pauseAfter(long retries) {
        long millis = FIRST_PAUSE.toMillis() << Math.min(retries, MAX_DOUBLINGS);
        return Duration.ofMillis(ThreadLocalRandom.current()
                .nextLong(
                        Math.max(millis / 2, FIRST_PAUSE.toMillis()),
                        Math.min(millis * 3 / 2, LONGEST_PAUSE.toMillis())));
    }

    private Mono<Boolean> pause(Duration duration) {
        return Mono.firstWithSignal(
                wakeUps.asFlux().next(), Mono.delay(duration, time.scheduler()).thenReturn(true));
    }

    /** Ends the current pause, and emits the next failure of an attempt. Never ends if the attempt succeeds. */
    Mono<Throwable> tryNow() {
        return failures.asFlux()
                .mergeWith(Mono.fromRunnable(() -> wakeUps.tryEmitNext(true)))
                .next();
    }
}
