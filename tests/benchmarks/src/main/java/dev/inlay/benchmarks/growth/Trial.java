package dev.inlay.benchmarks.growth;

import java.io.IOException;
import java.util.List;

/** The programs of one contender, which do a piece of work at any size. */
interface Trial {

    /** Does the work and returns a figure for each row. Fails if a part of the work was not done. */
    List<Double> run(int size) throws IOException;

    /** Without a warm-up, the JIT compiler would slow the usual size and hide growth. */
    default void warmUp(int size) throws IOException {
        run(size);
    }
}
