package dev.inlay.internal.call;

import org.jspecify.annotations.Nullable;

/**
 * What the calls of a method need.
 *
 * @param concurrency the most calls at a time
 * @param takesThread whether a call occupies a platform thread
 * @param connections null unless the method itself is transactional
 * @param isFirm false if the method was written without limits, which therefore give way where they could stop it
 * @param workers null unless the method shares a limit with other methods
 */
public record MethodLimits(
        String name,
        int concurrency,
        boolean takesThread,
        @Nullable ConnectionShare connections,
        boolean isFirm,
        @Nullable WorkerLimit workers) {

    /** The concurrency with the latest defaults. */
    public static final int RECOMMENDED = 64;

    /** The concurrency on platform threads with the original defaults. */
    public static final int ORIGINAL = 1000;
}
