package dev.inlay.internal.job.control;

import dev.inlay.internal.job.store.RecordJob;
import reactor.core.publisher.Mono;

/**
 * Replaces a job by the record of its progress, unless the job has gone on since that progress was read.
 *
 * @param schedule tells the job from a successor that has the same name and position
 */
public record JobRetirement(String name, String schedule, JobPosition position, RecordJob progress) {

    /** Returns false if the job has changed or is gone. */
    static Mono<Boolean> execute(ApplicationStore store, JobRetirement request) {
        return store.find(request.name)
                .filter(job -> job.trigger().schedule().equals(request.schedule)
                        && JobPosition.of(job).equals(request.position))
                .flatMap(job -> request.progress.replace(
                        job, store.jobs(), store.keyOf(), store.time().now()))
                .defaultIfEmpty(false);
    }
}
