package dev.inlay.scheduler;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The policy that decides whether a job is retried when its handler fails. After the last attempt, a repeating job
 * continues with its next due time.
 *
 * @see dev.inlay.job.JobOptions#withFailurePolicy
 */
public sealed interface FailurePolicy {

    /** The policy of a job that has no other: three retries that are one second apart. */
    FailurePolicy DEFAULT = new Constant(Duration.ofSeconds(1), 3);

    /** A policy that does not retry a failed trigger. */
    record Drop() implements FailurePolicy {}

    /**
     * A policy that retries a failed trigger with a fixed back-off.
     *
     * @param interval the delay before each retry
     * @param maxRetries the maximum number of retries after the first attempt, or {@code null} for no limit
     */
    record Constant(Duration interval, @Nullable Integer maxRetries) implements FailurePolicy {}
}
