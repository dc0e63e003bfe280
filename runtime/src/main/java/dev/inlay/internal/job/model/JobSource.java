package dev.inlay.internal.job.model;

import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The jobs and reminders of an application in a scheduler that it does not use now. */
public interface JobSource {

    /**
     * Applies an action to the jobs, one at a time, because each can have megabytes. The action may delete its job.
     *
     * @return fails with {@code UnreadableSourceException} if a retry would not help
     */
    <T> Flux<T> forEach(Function<MovableJob, Mono<T>> action);

    default Mono<Boolean> hasJobs() {
        return forEach(job -> Mono.just(true)).hasElements();
    }
}
