package dev.inlay.internal.job.client;

import dev.inlay.error.InlayException;
import dev.inlay.error.JobError;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.job.JobException;
import dev.inlay.scheduler.JobSchedulerException;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Checks calls as Dapr does, and converts the errors of the scheduler. */
record DefaultRawJobClient(JobScheduler scheduler) implements RawJobClient {

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return Mono.defer(() -> {
            checkName(job.key().name());
            if (job.schedule() == null && job.dueTime() == null) {
                throw InlayException.of(JobError.SCHEDULE_EMPTY);
            }
            return scheduler
                    .schedule(job, overwrite)
                    .onErrorMap(JobSchedulerException.class, failed(JobError.SCHEDULE));
        });
    }

    private static JobKey key(String name) {
        checkName(name);
        return new JobKey(JobTarget.APPLICATION, name);
    }

    private static void checkName(String name) {
        if (name.isEmpty()) {
            throw InlayException.of(JobError.NAME_EMPTY);
        }
    }

    private static Function<JobSchedulerException, Throwable> failed(JobError code) {
        return error -> JobException.of(code, error);
    }

    @Override
    public Mono<JobSpec> get(String name) {
        return Mono.defer(() -> scheduler.get(key(name)))
                .onErrorMap(JobSchedulerException.class, failed(JobError.GET))
                .switchIfEmpty(Mono.error(() ->
                        InlayException.of(JobError.GET, "rpc error: code = NotFound desc = job not found: " + name)));
    }

    @Override
    public Flux<JobSpec> list() {
        return scheduler.list(JobTarget.APPLICATION).onErrorMap(JobSchedulerException.class, failed(JobError.LIST));
    }

    @Override
    public @Nullable Instant nextTime(JobSpec job) {
        return scheduler.nextTime(job);
    }

    @Override
    public Mono<Void> delete(String name) {
        return Mono.defer(() -> scheduler.delete(key(name)))
                .onErrorMap(JobSchedulerException.class, failed(JobError.DELETE));
    }

    @Override
    public Mono<Void> deleteAll(String namePrefix) {
        return scheduler
                .deleteAll(JobTarget.APPLICATION, namePrefix)
                .onErrorMap(JobSchedulerException.class, failed(JobError.DELETE));
    }

    @Override
    public List<String> schedulers() {
        return scheduler.addresses();
    }
}
