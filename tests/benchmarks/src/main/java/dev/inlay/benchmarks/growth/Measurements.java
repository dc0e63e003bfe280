package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.time.Duration;
import java.util.function.IntFunction;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the trials measure. */
final class Measurements {

    /** Work that takes longer fails. */
    static final Duration LIMIT = Duration.ofMinutes(1);

    private Measurements() {}

    /** Waits for some work, and returns the microseconds for each of its items. */
    static double microsEach(int items, Mono<?> work) {
        long start = System.nanoTime();
        work.block(LIMIT);
        return (System.nanoTime() - start) / 1e3 / items;
    }

    /** Makes a call for each number below {@code count}, with the callers of the settings. */
    static Mono<Void> forEach(Rig rig, int count, IntFunction<Mono<?>> call) {
        return Flux.range(0, count)
                .flatMap(call::apply, rig.settings().concurrency())
                .then();
    }

    static double mebibytes(Daprd sidecar) {
        return new MeasuredProcess(sidecar.process()).residentMebibytes();
    }
}
