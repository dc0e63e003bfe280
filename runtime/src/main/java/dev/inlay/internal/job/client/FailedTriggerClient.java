package dev.inlay.internal.job.client;

import dev.inlay.error.JobError;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.job.JobException;
import dev.inlay.scheduler.JobSchedulerException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The failed triggers of the scheduler, with the errors of the API. */
record FailedTriggerClient(JobScheduler scheduler) implements FailedTriggers {

    @Override
    public Mono<Page> list(int limit) {
        return failingWith(JobError.LIST, scheduler.failedTriggers().list(limit));
    }

    @Override
    public Mono<Integer> retry(@Nullable String id) {
        return failingWith(JobError.SCHEDULE, scheduler.failedTriggers().retry(id));
    }

    @Override
    public Mono<Integer> discard(@Nullable String id) {
        return failingWith(JobError.DELETE, scheduler.failedTriggers().discard(id));
    }

    private static <T> Mono<T> failingWith(JobError code, Mono<T> call) {
        return call.onErrorMap(JobSchedulerException.class, error -> JobException.of(code, error));
    }
}
