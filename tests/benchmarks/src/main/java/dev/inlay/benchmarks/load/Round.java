package dev.inlay.benchmarks.load;

import java.time.Duration;

/** The calls that succeeded in a period. */
public record Round(long calls, Duration elapsed) {

    double rate() {
        return calls / (elapsed.toNanos() / 1e9);
    }
}
