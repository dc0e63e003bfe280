package dev.inlay.dashboard.internal.traffic;

import java.time.Duration;
import java.util.List;

/**
 * The calls of an instance in some seconds.
 *
 * @param number grows by one with each {@link #LENGTH}, for all instances alike
 */
public record Slot(long number, List<Edge> calls) {

    /** The time between two slots, in nanoseconds. */
    public static final long LENGTH = Duration.ofSeconds(10).toNanos();

    /** How many slots are kept. */
    public static final int COUNT = 90;

    /** The slot of a moment in nanoseconds. */
    public static long numberAt(long time) {
        return Math.floorDiv(time, LENGTH);
    }
}
