package dev.inlay.benchmarks.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Decides when a rate is steady: it has stopped rising, and the JIT compilers have little to do. Without the latter, it may rise again. */
final class WarmUp {

    static final Duration STEP = Duration.ofSeconds(1);

    /** The number of steps that are averaged. */
    private static final int WINDOW = 2;

    private static final double MAX_RISE = 1.03;

    /** As a share of one core. */
    private static final double MAX_COMPILATION = 0.05;

    private final List<Double> rates = new ArrayList<>();
    private final List<Double> compilation = new ArrayList<>();

    /** @param compiling the CPU time of the compilers in this step */
    void add(Round step, Duration compiling) {
        rates.add(step.rate());
        compilation.add((double) compiling.toNanos() / step.elapsed().toNanos());
    }

    boolean isSteady() {
        int steps = rates.size();
        return steps >= 2 * WINDOW
                && meanBefore(rates, steps) <= MAX_RISE * meanBefore(rates, steps - WINDOW)
                && meanBefore(compilation, steps) <= MAX_COMPILATION;
    }

    private static double meanBefore(List<Double> values, int end) {
        return values.subList(end - WINDOW, end).stream()
                        .mapToDouble(Double::doubleValue)
                        .sum()
                / WINDOW;
    }
}
