package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A runtime without a scheduler. */
enum NoJobScheduler implements JobScheduler {
    INSTANCE;

    private static <T> Mono<T> disabled() {
        // Dapr's text, which clients know.
        return Mono.error(() -> new JobSchedulerException(Reason.DISABLED, "scheduler clients are disabled", null));
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return disabled();
    }

    @Override
    public Mono<JobSpec> get(JobKey key) {
        return disabled();
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return disabled();
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        return NoJobScheduler.<JobSpec>disabled().flux();
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        return disabled();
    }

    @Override
    public void startJobs(JobHandler handler) {}

    @Override
    public Mono<Void> stopJobs() {
        return Mono.empty();
    }

    @Override
    public void deliverReminders(Set<String> actorTypes, JobHandler handler) {}

    @Override
    public Mono<Void> close() {
        return Mono.empty();
    }
}
