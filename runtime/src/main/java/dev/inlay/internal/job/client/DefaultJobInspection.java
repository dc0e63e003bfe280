package dev.inlay.internal.job.client;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.JobError;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobEntry;
import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.internal.job.control.JobSearch;
import dev.inlay.internal.job.control.KeyBacklogs;
import dev.inlay.internal.job.control.MethodSummary;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.JobException;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.TaskCount;
import dev.inlay.scheduler.JobSchedulerException;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Adds to the scheduler's replies what only the application knows: its methods, and which jobs they handle. */
record DefaultJobInspection(JobRegistry registry, DeclaredJobs declared) implements JobInspection {

    @Override
    public Flux<MethodSummary> summaries() {
        return registry.report()
                .thenMany(Flux.defer(() -> Flux.fromIterable(registry.methodNames())))
                .concatMap(this::read)
                .concatWith(read(JobMethodStatus.OTHER)
                        .filter(other -> !other.runs().isEmpty()));
    }

    @Override
    public Mono<MethodSummary> summary(String method) {
        return method.equals(JobMethodStatus.OTHER) || registry.methodNames().contains(method)
                ? registry.report().then(read(method))
                : Mono.empty();
    }

    private Mono<MethodSummary> read(String method) {
        return call(
                        ControlCall.SUMMARY,
                        new MethodSummary.Query(
                                method,
                                registry.jobNamesOf(method),
                                registry.history().maxAge()))
                .map(summary -> summary.withDeclared(declared::hasSchedule));
    }

    @Override
    public Mono<KeyBacklogs> keyBacklogs(KeyBacklogs.Query query) {
        return call(ControlCall.KEY_BACKLOGS, query);
    }

    @Override
    public Mono<JobSearch.Page> search(JobSearch search) {
        return registry.report()
                .then(call(ControlCall.SEARCH, search))
                .zipWith(
                        call(ControlCall.PAUSED, "").map(names -> Set.of(names)),
                        (page, paused) -> new JobSearch.Page(
                                page.jobs().stream()
                                        .filter(job -> !job.name().equals(ReservedJobs.REGISTRY))
                                        .map(job -> completed(job, paused))
                                        .toList(),
                                page.next()));
    }

    @Override
    public Flux<JobRun> running(int limit) {
        return registry.report().then(call(ControlCall.RUNNING, limit)).flatMapMany(Flux::fromArray);
    }

    @Override
    public Mono<Boolean> cancelRun(String runId) {
        return registry.report().then(call(ControlCall.CANCEL_RUN, runId)).delayUntil(found -> registry.report());
    }

    @Override
    public Mono<Map<String, Long>> countFailed() {
        return call(ControlCall.COUNT_FAILED, "").map(TaskCount::byMethod);
    }

    private JobEntry completed(JobEntry job, Set<String> paused) {
        String method = registry.methodNameOf(job.name());
        return job.with(paused.contains(method) ? method : null, declared.hasSchedule(job.name()));
    }

    private <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
        return registry.control(operation, request)
                .onErrorMap(JobSchedulerException.class, DefaultJobInspection::failure);
    }

    static RuntimeException failure(JobSchedulerException error) {
        return switch (error.reason()) {
            case INVALID -> InlayException.of(CommonError.BAD_REQUEST, ErrorMessages.of(error));
            case DISABLED -> new InlayException(CommonError.API_UNIMPLEMENTED, ErrorMessages.of(error), error);
            default -> JobException.of(JobError.LIST, "access the jobs", error);
        };
    }
}
