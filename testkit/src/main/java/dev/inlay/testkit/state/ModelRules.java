package dev.inlay.testkit.state;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Any sequence of operations has the same result as on a map. Every run tries the same sequences;
 * {@code -Dinlay.kit.seed=<number>} chooses others, and {@code -Dinlay.kit.seed=$RANDOM} random ones.
 */
interface ModelRules extends StateRules {

    int SEQUENCES = 15;
    int STEPS = 60;

    @Test
    default void generated_sequences_have_the_same_result_as_on_a_map() {
        long seed = Long.getLong("inlay.kit.seed", Long.getLong("inlay.seed", 1));
        LoggerFactory.getLogger(ModelRules.class).info("-Dinlay.kit.seed={}", seed);
        Random random = new Random(seed);
        for (int sequence = 0; sequence < SEQUENCES; sequence++) {
            StateModel model = new StateModel(underTest(), random, "app||model-" + sequence + "-");
            try {
                for (int step = 0; step < STEPS; step++) {
                    model.step();
                }
            } catch (Throwable failure) {
                throw new AssertionError(
                        "sequence " + sequence + " with -Dinlay.kit.seed=" + seed + " went wrong after\n"
                                + model.history(),
                        failure);
            }
        }
    }
}
