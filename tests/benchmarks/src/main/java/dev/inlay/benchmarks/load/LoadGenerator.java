package dev.inlay.benchmarks.load;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A fixed number of callers, each of which sends the next call when the previous one has completed. */
record LoadGenerator(int concurrency) {

    /** The maximum time to wait for the last responses. */
    static final Duration COMPLETION_TIMEOUT = Duration.ofSeconds(60);

    /** Fails with the first call that fails: a rate that includes failures means nothing. */
    Round run(Operation operation, Duration length) {
        LongAdder calls = new LongAdder();
        long start = System.nanoTime();
        long deadline = start + length.toNanos();
        Mono<Void> caller = Mono.defer(operation::call)
                .then()
                .repeat(() -> {
                    calls.increment();
                    return System.nanoTime() - deadline < 0;
                })
                .then();
        Flux.range(0, concurrency).flatMap(number -> caller, concurrency).blockLast(length.plus(COMPLETION_TIMEOUT));
        return new Round(calls.sum(), Duration.ofNanos(System.nanoTime() - start));
    }
}
