package dev.inlay.internal.job.store.local;

import dev.inlay.internal.schedule.JobSpec;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A job and its progress.
 *
 * @param created when it was scheduled; durations in it count from then
 * @param due its next due time
 * @param triggered how often it has been triggered
 * @param attempts how often the trigger for the due time has failed
 * @param retryAt the end of the back-off after the last failure; null if there is none
 */
public record StoredJob(
        JobSpec job,
        Instant created,
        Instant due,
        int triggered,
        int attempts,
        @Nullable Instant retryAt) {

    StoredJob(JobSpec job, Instant created, Instant due, int triggered, int attempts) {
        this(job, created, due, triggered, attempts, null);
    }
}
