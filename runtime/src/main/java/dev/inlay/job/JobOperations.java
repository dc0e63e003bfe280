package dev.inlay.job;

import dev.inlay.error.JobError;
import dev.inlay.job.internal.DeclaredJobs;
import dev.inlay.job.internal.control.CancelRequest;
import dev.inlay.job.internal.control.ControlCall;
import dev.inlay.job.internal.control.RunQuery;
import dev.inlay.job.internal.run.JobRegistry;
import dev.inlay.scheduler.JobSchedulerException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The part of {@link JobClient} that controls and reads runs. */
record JobOperations(JobRegistry registry) {

    Mono<Void> pause(String name) {
        Mono<Boolean> exists = Mono.defer(() -> registry.methodNames().contains(name)
                ? Mono.just(true)
                : call(ControlCall.STATUS, ofJob(name)).hasElement());
        return explained(
                        "pause",
                        name,
                        JobError.SCHEDULE,
                        exists.flatMap(found -> found
                                ? call(ControlCall.PAUSE, name)
                                : Mono.error(invalid(
                                        "there is no job or job method with this name (expected: the name of a job, or one of "
                                                + registry.methodNames() + ")"))))
                .then();
    }

    Mono<Void> resume(String name) {
        return explained("resume", name, JobError.SCHEDULE, call(ControlCall.RESUME, name))
                .then();
    }

    Flux<String> paused() {
        return explained("read the pauses of", "*", JobError.LIST, call(ControlCall.PAUSED, ""))
                .flatMapMany(Flux::fromArray);
    }

    Mono<Boolean> runNow(String name) {
        return isInternal(name)
                ? Mono.just(false)
                : explained("run", name, JobError.SCHEDULE, call(ControlCall.RUN_NOW, name));
    }

    /** The second report stops a run of this instance at once. */
    Mono<Boolean> cancel(String name) {
        return isInternal(name)
                ? Mono.just(false)
                : explained(
                        "cancel",
                        name,
                        JobError.DELETE,
                        afterReport(
                                        ControlCall.CANCEL,
                                        new CancelRequest(name, registry.methodNameOf(name), registry.history()))
                                .delayUntil(done -> registry.report()));
    }

    private static boolean isInternal(String name) {
        return name.equals(DeclaredJobs.REGISTRY);
    }

    Mono<JobStatus> status(String name) {
        return explained("read", name, JobError.GET, afterReport(ControlCall.STATUS, ofJob(name)));
    }

    Flux<JobMethodStatus> methods() {
        return registry.report()
                .thenMany(Flux.defer(() -> Flux.fromIterable(registry.methodNames())))
                .concatMap(name ->
                        explained("read", name, JobError.LIST, call(ControlCall.METHOD_STATUS, query(name, false, 1))));
    }

    Flux<JobRun> runs(String name, int limit) {
        return read(name, false, limit);
    }

    Flux<JobRun> failedRuns(String name, int limit) {
        return read(name, true, limit);
    }

    private Flux<JobRun> read(String name, boolean onlyFailed, int limit) {
        if (limit < 1 || limit > RunQuery.MAX_LIMIT) {
            return Flux.error(new IllegalArgumentException(
                    "the limit is " + limit + " (expected: 1 to " + RunQuery.MAX_LIMIT + ")"));
        }
        return explained(
                        "read the runs of",
                        name,
                        JobError.LIST,
                        afterReport(ControlCall.RUNS, query(name, onlyFailed, limit)))
                .flatMapMany(Flux::fromArray);
    }

    private RunQuery query(String name, boolean onlyFailed, int limit) {
        boolean isMethod =
                name.equals(JobMethodStatus.OTHER) || registry.methodNames().contains(name);
        return new RunQuery(
                isMethod ? name : registry.methodNameOf(name),
                isMethod ? null : name,
                onlyFailed,
                limit,
                registry.history().maxAge());
    }

    private RunQuery ofJob(String name) {
        return new RunQuery(
                registry.methodNameOf(name), name, false, 1, registry.history().maxAge());
    }

    /** So that a caller sees the runs of its own instance without a delay. */
    private <Q, A> Mono<A> afterReport(ControlCall<Q, A> operation, Q request) {
        return registry.report().then(call(operation, request));
    }

    private <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
        return registry.control(operation, request);
    }

    private static JobSchedulerException invalid(String reason) {
        return new JobSchedulerException(JobSchedulerException.Reason.INVALID, reason, null);
    }

    private static <T> Mono<T> explained(String verb, String name, JobError code, Mono<T> call) {
        return call.onErrorMap(
                JobSchedulerException.class, error -> JobException.of(code, verb + " the job '" + name + "'", error));
    }
}
