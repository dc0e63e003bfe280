package dev.inlay.internal.job.model;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.TriggerTimes;
import java.time.Instant;
import reactor.core.publisher.Mono;

/**
 * A job of a {@link JobSource}, with its progress.
 *
 * @param created when it was scheduled
 * @param due its next due time
 * @param triggered how often it has been triggered
 * @param delete deletes it from the source
 */
public record MovableJob(JobSpec job, Instant created, Instant due, int triggered, Mono<Void> delete) {

    /**
     * A job that continues where this one is. Dapr's protocol has no field for progress, so it is part of the times.
     *
     * @throws IllegalArgumentException if the times are invalid
     */
    public JobSpec remainder() {
        Integer repeats = job.repeats();
        if (repeats != null && repeats > 0) {
            repeats = Math.max(1, repeats - triggered);
        }
        Instant expiry = TriggerTimes.expiry(job.dueTime(), job.ttl(), created);
        return new JobSpec(
                job.key(),
                job.schedule(),
                due.toString(),
                expiry == null ? null : expiry.toString(),
                repeats,
                job.data(),
                job.failurePolicy());
    }
}
