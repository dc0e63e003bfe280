package dev.inlay.actor;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.actor.ActorSimulation;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulated time with failures. {@code -Dinlay.actors.hours} makes it longer, {@code -Dinlay.actors.seed} repeats a run.
 */
@Tag("slow")
class ActorSimulationTests {

    private static final int HOURS = Integer.getInteger("inlay.actors.hours", 10_000);
    private static final int HOURS_OF_A_RUN = 500;

    @Test
    void noUpdateIsLostAndEveryActorWorksAgain() {
        Long fixed = Long.getLong("inlay.actors.seed");
        Random seeds = new Random(Long.getLong("inlay.seed", 1));
        for (int hours = 0; hours < HOURS; hours += HOURS_OF_A_RUN) {
            long seed = fixed == null ? seeds.nextLong() : fixed;
            run(seed, true);
        }
    }

    @Test
    void theSimulationFindsLostUpdatesWithoutTheFence() {
        assertThatThrownBy(() -> run(1, false)).hasMessageContaining("-Dinlay.actors.seed=1");
    }

    private static void run(long seed, boolean isFenced) {
        ActorSimulation simulation = new ActorSimulation(seed, isFenced);
        int hour = 0;
        try {
            for (; hour < HOURS_OF_A_RUN; hour++) {
                simulation.runHour();
            }
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("in hour " + hour + ", to repeat with -Dinlay.actors.seed=" + seed, failure);
        }
    }
}
