package dev.inlay.benchmarks.load;

import java.io.IOException;
import java.time.Duration;

/** Repeats a work for some time. */
public interface Load {

    /** Calls as fast as the responses allow. */
    Round run(Duration length) throws IOException;

    /** Calls at a fixed rate, and returns the 99th percentile of the latency. */
    Duration latency(Duration length, int callsPerSecond) throws IOException;
}
