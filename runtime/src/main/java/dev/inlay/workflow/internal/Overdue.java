package dev.inlay.workflow.internal;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A watchdog for work that has no timeout. */
final class Overdue {

    private Overdue() {}

    /** @param report runs when the work is overdue, and then often enough to renew an entry of the {@link Hindrances} */
    static <T> Mono<T> watch(Mono<T> work, Duration limit, TimeSource time, Runnable report) {
        Mono<T> watchdog = Flux.interval(limit, Guard.DELAY, time.scheduler())
                .doOnNext(tick -> report.run())
                .then(Mono.never());
        return Mono.firstWithSignal(work, watchdog);
    }
}
