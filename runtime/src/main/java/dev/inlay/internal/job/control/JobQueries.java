package dev.inlay.internal.job.control;

import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.function.Tuple2;

/** Reads the state of jobs, methods and runs. */
final class JobQueries {

    /** Of the failures and logs in one reply, which must fit into a message of gRPC. */
    private static final int MAX_OUTPUT = 1 << 20;

    private JobQueries() {}

    /** Empty if there is no such job. */
    static Mono<JobStatus> status(ApplicationStore store, RunQuery query) {
        String name = Objects.requireNonNull(query.job());
        return store.find(name)
                .flatMap(job -> Mono.zip(
                        PausedNames.has(store, name, query.method()),
                        RunningJobs.triggersOf(store, name).count(),
                        (isPaused, running) -> {
                            JobEntry entry = JobEntry.of(
                                    job, isPaused, running > 0, store.time().now());
                            return new JobStatus(
                                    name, query.method(), entry.state(), entry.nextTime(), entry.failedAttempts());
                        }));
    }

    static Mono<JobMethodStatus> methodStatus(ApplicationStore store, RunQuery query) {
        String method = query.method();
        return Mono.zip(
                        PausedNames.has(store, method),
                        Flux.just(
                                        store.target().taskMethod(method),
                                        store.target().jobMethod(method))
                                .concatMap(store.jobs()::countParked)
                                .reduce(0L, Long::sum),
                        RunningJobs.alive(store)
                                .map(RunningJobs.Reported::active)
                                .collectList(),
                        RunHistory.read(store, query, false)
                                .filter(run -> run.state() == JobRun.State.SUCCEEDED)
                                .next()
                                .map(RunHistory::endOf)
                                .singleOptional())
                .map(found -> {
                    long waiting = found.getT3().stream()
                            .mapToLong(active -> active.waiting().getOrDefault(method, 0))
                            .sum();
                    long running = found.getT3().stream()
                            .flatMap(active -> active.running().values().stream())
                            .filter(query::matches)
                            .count();
                    return new JobMethodStatus(
                            method,
                            found.getT1(),
                            found.getT2() + waiting,
                            (int) running,
                            found.getT4().orElse(null));
                });
    }

    /** The running ones, and then the others by their end, the latest first. */
    static Mono<JobRun[]> runs(ApplicationStore store, RunQuery query) {
        return runs(store, query, RunQuery.MAX_LIMIT);
    }

    /** @param maxRunning leaves room for runs that have ended */
    static Mono<JobRun[]> runs(ApplicationStore store, RunQuery query, int maxRunning) {
        int limit = Math.max(0, Math.min(query.limit(), RunQuery.MAX_LIMIT));
        Instant now = store.time().now();
        Flux<JobRun> others = query.onlyFailed()
                ? Flux.empty()
                : RunHistory.read(store, query, false).take(limit);
        Comparator<JobRun> order = Comparator.comparing((JobRun run) -> run.state() == JobRun.State.RUNNING)
                .thenComparing(RunHistory::endOf)
                .reversed();
        AtomicLong text = new AtomicLong();
        // The active runs are read first, so that one that ends meanwhile is not missed. What the history says of it
        // counts.
        return RunningJobs.all(store)
                .concatMapIterable(reported -> reported.runs(now))
                .filter(query::matches)
                .collectList()
                .flatMapMany(active ->
                        Flux.concat(others, RunHistory.read(store, query, true).take(limit), Flux.fromIterable(active)))
                .distinct(JobRun::id)
                .sort(order)
                .index()
                .filter(run -> run.getT1() < maxRunning || run.getT2().state() != JobRun.State.RUNNING)
                .map(Tuple2::getT2)
                .take(limit)
                .takeWhile(run -> text.addAndGet(RunSizes.ofOutput(run)) <= MAX_OUTPUT)
                .collectList()
                .map(runs -> runs.toArray(JobRun[]::new));
    }

    /** The runs in progress of all methods, without their logs, the oldest first. */
    static Mono<JobRun[]> running(ApplicationStore store, int limit) {
        return RunningJobs.alive(store)
                .concatMapIterable(reported -> reported.runs(store.time().now()))
                .map(JobQueries::withoutOutput)
                .sort(Comparator.comparing(JobRun::started))
                .take(Math.max(0, Math.min(limit, RunQuery.MAX_LIMIT)))
                .collectList()
                .map(runs -> runs.toArray(JobRun[]::new));
    }

    static JobRun withoutOutput(JobRun run) {
        return new JobRun(
                run.id(),
                run.job(),
                run.method(),
                run.state(),
                run.attempt(),
                run.due(),
                run.started(),
                run.duration(),
                run.instance(),
                run.progress(),
                null,
                List.of());
    }
}
