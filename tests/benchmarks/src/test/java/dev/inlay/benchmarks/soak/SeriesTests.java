package dev.inlay.benchmarks.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeriesTests {

    private static boolean levelsOff(LongUnaryOperator figure) {
        return new Series(LongStream.range(0, 60).map(figure).boxed().toList()).levelsOff(2);
    }

    @Test
    void steadyGrowthIsFoundAlsoAboveALargeBase() {
        assertThat(levelsOff(sample -> sample)).isFalse();
        assertThat(levelsOff(sample -> 50_000 + 200 * sample)).isFalse();
    }

    @Test
    void aWarmUpPeriodicCleanupAndNoiseAreNoGrowth() {
        assertThat(levelsOff(sample -> 1_000 * Math.min(sample, 20))).isTrue();
        assertThat(levelsOff(sample -> 1_000 * (sample % 4))).isTrue();
        assertThat(levelsOff(sample -> sample < 40 ? 5 : 6)).isTrue();
    }
}
