package dev.inlay.internal.job.store.local;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Progress;
import java.time.Instant;
import java.util.Objects;

/**
 * The next trigger of a job.
 *
 * @param job the job with its progress so far
 * @param at when it is triggered: at its due time, or later if this is a retry
 */
record JobProgress(StoredJob job, Instant at) {

    static JobProgress of(JobSpec job, NextAttempt next) {
        Progress progress = next.progress();
        return new JobProgress(
                new StoredJob(
                        job,
                        progress.created(),
                        progress.due(),
                        progress.triggered(),
                        progress.failures(),
                        progress.failures() > 0 ? next.at() : null),
                next.at());
    }

    /** The next trigger of a job that was stored before. */
    static JobProgress restored(StoredJob job) {
        return new JobProgress(job, Objects.requireNonNullElse(job.retryAt(), job.due()));
    }

    Progress progress() {
        return new Progress(job.created(), job.due(), job.triggered(), job.attempts());
    }
}
