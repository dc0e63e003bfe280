package dev.inlay.internal.job.client;

import dev.inlay.error.JobError;
import dev.inlay.internal.job.control.CancelRequest;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.RunQuery;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobException;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.scheduler.JobSchedulerException;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The part of {@link JobClient} that controls and reads runs. */
record JobOperations(JobRegistry registry) {

    Mono<Void> pause(String name) {
        Mono<Boolean> exists = Mono.defer(() -> registry.methodNames().contains(registry.currentName(name))
                ? Mono.just(true)
                : call(ControlCall.STATUS, ofJob(name)).hasElement());
        return explained(
                        "pause",
                        name,
                        JobError.SCHEDULE,
                        exists.flatMap(found -> found
                                ? underEachName(name, each -> call(ControlCall.PAUSE, each))
                                        .last(false)
                                : Mono.error(invalid(
                                        "there is no job or job method with this name (expected: the name of a job, or one of "
                                                + registry.methodNames() + ")"))))
                .then();
    }

    Mono<Void> resume(String name) {
        return explained(
                        "resume",
                        name,
                        JobError.SCHEDULE,
                        underEachName(name, each -> call(ControlCall.RESUME, each))
                                .last(false))
                .then();
    }

    Flux<String> paused() {
        return explained("read the pauses of", "*", JobError.LIST, call(ControlCall.PAUSED, ""))
                .flatMapMany(Flux::fromArray)
                .map(registry::currentName)
                .distinct();
    }

    Mono<Boolean> runNow(String name) {
        return ReservedJobs.contains(name)
                ? Mono.just(false)
                : explained(
                        "run",
                        name,
                        JobError.SCHEDULE,
                        underEachName(name, each -> call(ControlCall.RUN_NOW, each))
                                .any(found -> found));
    }

    /** The second report stops a run of this instance at once. */
    Mono<Boolean> cancel(String name) {
        return ReservedJobs.contains(name)
                ? Mono.just(false)
                : explained(
                        "cancel",
                        name,
                        JobError.DELETE,
                        underEachName(
                                        name,
                                        each -> afterReport(
                                                ControlCall.CANCEL,
                                                new CancelRequest(
                                                        each, registry.methodNameOf(each), registry.history())))
                                .any(found -> found)
                                .delayUntil(done -> registry.report()));
    }

    Mono<JobStatus> status(String name) {
        return explained(
                "read",
                name,
                JobError.GET,
                underEachName(name, each -> afterReport(ControlCall.STATUS, ofJob(each)))
                        .next());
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

    /** A job keeps a former name while instances of the other version run, and they know only that one. */
    private <T> Flux<T> underEachName(String name, Function<String, Mono<T>> call) {
        return Flux.defer(() -> Flux.fromIterable(registry.allNamesOf(name))).concatMap(call);
    }

    private RunQuery query(String given, boolean onlyFailed, int limit) {
        String name = registry.currentName(given);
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
