package dev.inlay.internal.call;

import org.jspecify.annotations.Nullable;

/**
 * What the calls of a method need.
 *
 * @param concurrency the most calls at a time
 * @param takesThread whether a call occupies a platform thread
 * @param connections null unless the method itself is transactional
 * @param workers null unless the method shares a limit with other methods
 */
public record MethodLimits(
        String name,
        int concurrency,
        boolean takesThread,
        @Nullable ConnectionShare connections,
        @Nullable WorkerLimit workers) {

    /** The default concurrency. */
    public static final int RECOMMENDED = 64;

    /** How many calls a method without a limit asks for at a time. */
    static final int MAX_CAPACITY = 1000;
}
