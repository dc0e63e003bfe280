package dev.inlay.benchmarks.table;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A result of one contender.
 *
 * @param rounds the value in each round; rounds with the same index were neighbours in time
 * @param atTenthOfSize for a row about growth, the value at a tenth of the size
 * @param warmUp how long it ran before the first round
 */
public record Figure(
        List<Double> rounds,
        @Nullable Double atTenthOfSize,
        @Nullable WarmUp warmUp) {

    /** The result of a contender that has failed. */
    public static final Figure FAILED = of(List.of());

    /** @param isFinished false if the limit ended it, so that the rate may still have been rising */
    public record WarmUp(Duration length, boolean isFinished) {}

    public Figure {
        rounds = List.copyOf(rounds);
    }

    /** Values without a warm-up. */
    public static Figure of(List<Double> rounds) {
        return new Figure(rounds, null, null);
    }

    /** The values at the usual size and at ten times it. */
    public static Figure growth(double usual, double tenfold) {
        return new Figure(List.of(tenfold), usual, null);
    }

    public boolean hasFailed() {
        return rounds.isEmpty();
    }

    /** Returns the median of the rounds. */
    public double median() {
        if (hasFailed()) {
            throw new IllegalStateException("the contender has failed; the log says why");
        }
        double[] sorted =
                rounds.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Divides round by round, so that a slow phase of the machine cancels out. */
    Figure dividedBy(Figure other) {
        return of(IntStream.range(0, Math.min(rounds.size(), other.rounds.size()))
                .mapToObj(round -> rounds.get(round) / other.rounds.get(round))
                .toList());
    }
}
