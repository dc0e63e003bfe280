package dev.inlay.benchmarks.load;

import java.io.IOException;
import java.time.Duration;

/** Repeats a work for some time. */
@FunctionalInterface
public interface Load {

    Round run(Duration length) throws IOException;
}
