package dev.inlay.benchmarks.load;

import java.time.Duration;

/**
 * How the contenders of a {@link Comparison} take turns.
 *
 * @param stretch multiplies the length of each round, and of each step of the warm-up
 * @param pause follows each round, so that deferred work counts as CPU time of its contender and does not slow the next one
 */
public record Pace(int stretch, Duration pause) {

    /** For calls that take milliseconds and leave no work behind. */
    static final Pace SHORT_CALLS = new Pace(1, Duration.ZERO);

    Duration stretched(Duration length) {
        return length.multipliedBy(stretch);
    }

    void awaitPause() {
        try {
            Thread.sleep(pause.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the benchmark was interrupted", e);
        }
    }
}
