package dev.inlay.controlplane.placement;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.time.Duration;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Placement under random disturbances. docs/contributing/tests.md says how to run it longer, and how to repeat a failure. */
@Tag("slow")
class PlacementSimulationTests {

    private static final long HOURS = Long.getLong("inlay.placement.hours", 10_000);
    private static final int RUNS = 10;

    @Test
    void noActorRunsTwiceAndAllHostsAgreeAfterEachDisturbance() {
        Long repeated = Long.getLong("inlay.placement.seed");
        LongStream seeds =
                repeated == null ? new Random(Long.getLong("inlay.seed", 1)).longs(RUNS) : LongStream.of(repeated);
        seeds.forEach(seed -> assertThatNoException()
                .as("repeat with -Dinlay.placement.seed=%d", seed)
                .isThrownBy(() ->
                        new PlacementSimulation(seed, true, repeated != null).run(Duration.ofHours(HOURS / RUNS))));
    }

    @Test
    void theSimulationNoticesHostsThatStartActorsTooEarly() {
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() -> new PlacementSimulation(1, false, false).run(Duration.ofHours(HOURS)))
                .withMessageContaining("two hosts run the same actor");
    }
}
