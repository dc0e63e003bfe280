package dev.inlay.internal.job.control;

import dev.inlay.internal.job.store.QueuedJob;
import java.time.Instant;
import reactor.core.publisher.Mono;

/**
 * How far a job has come in its schedule.
 *
 * @param due the first due time that is not done. Unlike the time of the next attempt, it stays the same during retries
 * @param triggered how many due times are done
 * @param isClaimed whether an instance may be running the job
 */
public record JobPosition(Instant due, int triggered, boolean isClaimed) {

    /** Empty if there is no such job. */
    static Mono<JobPosition> read(ApplicationStore store, String name) {
        return store.find(name).map(JobPosition::of);
    }

    static JobPosition of(QueuedJob job) {
        return new JobPosition(
                job.trigger().progress().due(), job.trigger().progress().triggered(), job.isClaimed());
    }
}
