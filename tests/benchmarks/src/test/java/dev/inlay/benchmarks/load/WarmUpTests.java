package dev.inlay.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WarmUpTests {

    private static boolean isSteady(int compilerMillis, int... rates) {
        WarmUp warmUp = new WarmUp();
        for (int rate : rates) {
            warmUp.add(new Round(rate, WarmUp.STEP), Duration.ofMillis(compilerMillis));
        }
        return warmUp.isSteady();
    }

    @Test
    void aRateIsSteadyWhenItStopsRisingAndTheCompilersAreIdle() {
        assertThat(isSteady(0, 100, 500, 1000, 990, 1010, 1005)).isTrue();
        assertThat(isSteady(0, 100, 500, 1000, 990)).isFalse();
        assertThat(isSteady(0, 1000, 1000, 1000)).isFalse();
        assertThat(isSteady(400, 1000, 1000, 1000, 1000)).isFalse();
    }
}
