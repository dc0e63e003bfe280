package dev.inlay.internal.job.control;

import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The state and the latest results of a job method. Unlike a {@code JobMethodStatus}, it is cheap to read with any backlog.
 *
 * @param backlog at most {@link #MAX_BACKLOG}
 * @param waitingSince the due time of the oldest job that no instance has claimed, or of a job in {@code jobs} that has not started
 * @param isRetrying whether the latest run that has ended has failed, and its job gets another attempt
 * @param jobs those of {@link Query#jobs} that are stored
 * @param runs without failures and logs: some running ones, and then the latest
 */
public record MethodSummary(
        String name,
        boolean paused,
        long backlog,
        @Nullable Instant waitingSince,
        long running,
        boolean isRetrying,
        List<JobEntry> jobs,
        List<JobRun> runs) {

    public static final int MAX_BACKLOG = 10_000;
    private static final int MAX_RUNS = 20;
    private static final int MAX_RUNNING = 10;

    /** @param jobs the names of jobs that the method handles, without patterns */
    public record Query(String method, List<String> jobs, Duration maxAge) {}

    /** Adds what the store does not know: which jobs have a declared schedule. */
    public MethodSummary withDeclared(Predicate<String> isDeclared) {
        List<JobEntry> completed = jobs.stream()
                .map(job -> job.with(job.pausedMethod(), isDeclared.test(job.name())))
                .toList();
        return new MethodSummary(name, paused, backlog, waitingSince, running, isRetrying, completed, runs);
    }

    static Mono<MethodSummary> read(ApplicationStore store, Query query) {
        String method = query.method();
        Mono<List<JobStore.Backlog>> backlogs = Flux.just(
                        store.target().taskMethod(method), store.target().jobMethod(method))
                .concatMap(target -> store.jobs().backlog(target, MAX_BACKLOG))
                .collectList();
        Mono<List<JobRun>> runs = JobQueries.runs(
                        store, new RunQuery(method, null, false, MAX_RUNS, query.maxAge()), MAX_RUNNING)
                .map(found -> Stream.of(found).map(JobQueries::withoutOutput).toList());
        return Mono.zip(
                        JobSnapshot.read(store),
                        backlogs,
                        Flux.fromIterable(query.jobs()).concatMap(store::find).collectList(),
                        runs)
                .flatMap(found -> readIsRetrying(store, found.getT4())
                        .map(isRetrying ->
                                of(method, found.getT1(), found.getT2(), found.getT3(), found.getT4(), isRetrying)));
    }

    private static Mono<Boolean> readIsRetrying(ApplicationStore store, List<JobRun> runs) {
        return Flux.fromIterable(runs)
                .filter(run -> run.state() != JobRun.State.RUNNING)
                .next()
                .filter(RunHistory::isFailure)
                .flatMap(run -> store.find(run.job()))
                .map(job -> job.trigger().progress().failures() > 0)
                .defaultIfEmpty(false);
    }

    private static MethodSummary of(
            String method,
            JobSnapshot snapshot,
            List<JobStore.Backlog> backlogs,
            List<QueuedJob> stored,
            List<JobRun> runs,
            boolean isRetrying) {
        boolean isPaused = snapshot.paused().contains(method);
        List<JobEntry> jobs = stored.stream()
                .map(snapshot::entry)
                .map(job -> isPaused ? job.with(method, false) : job)
                .toList();
        long backlog = snapshot.waiting(method)
                + backlogs.stream().mapToLong(JobStore.Backlog::count).sum();
        Instant waitingSince = Stream.concat(
                        backlogs.stream().flatMap(parked -> Stream.ofNullable(parked.oldest())),
                        jobs.stream()
                                .filter(job -> job.state() == JobStatus.State.DUE)
                                .map(JobEntry::nextTime))
                .min(Comparator.naturalOrder())
                .orElse(null);
        long running =
                snapshot.running().filter(run -> run.method().equals(method)).count();
        return new MethodSummary(
                method, isPaused, Math.min(backlog, MAX_BACKLOG), waitingSince, running, isRetrying, jobs, runs);
    }
}
