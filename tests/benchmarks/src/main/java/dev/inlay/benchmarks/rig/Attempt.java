package dev.inlay.benchmarks.rig;

import java.io.IOException;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** A step of a benchmark whose failure must not end the run. */
@FunctionalInterface
public interface Attempt<T> {

    T run() throws IOException;

    /** Returns the result of a step. If the step fails, logs why and returns nothing: the caller marks its row. */
    static <T> Optional<T> of(String what, Attempt<T> step) {
        try {
            return Optional.of(step.run());
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(Attempt.class).error("{} has failed", what, e);
            return Optional.empty();
        }
    }
}
