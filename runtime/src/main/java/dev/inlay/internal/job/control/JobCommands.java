package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.job.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Starts and stops the runs of one job. */
final class JobCommands {

    /** Long enough for an instance that was cut off for a while. */
    private static final Duration STOP_OF_RUN = Duration.ofMinutes(5);

    /** Short, because a whole backlog may be cancelled, and each report reads all stops. */
    private static final Duration STOP_OF_WAITING = Duration.ofSeconds(3);

    private JobCommands() {}

    /** Returns false if there is no such job. One that is due or running is left as it is. */
    static Mono<Boolean> runNow(ApplicationStore store, String name) {
        return store.find(name)
                .flatMap(job -> {
                    Instant now = store.time().now().truncatedTo(ChronoUnit.MICROS);
                    return job.at().isAfter(now) ? store.jobs().reschedule(job.trigger(), now) : Mono.just(false);
                })
                .doOnNext(done -> store.wake().run())
                .hasElement();
    }

    /** Returns false if there was nothing to cancel. */
    static Mono<Boolean> cancel(ApplicationStore store, CancelRequest request) {
        String name = request.job();
        // A run goes on when its job is deleted or replaced, so it may be known from its instance only.
        Flux<Boolean> running =
                RunningJobs.triggersOf(store, name).concatMap(id -> RunningJobs.stop(store, id, STOP_OF_RUN));
        return Flux.concat(store.find(name).flatMap(job -> cancelStored(store, job, request)), running)
                .reduce(false, Boolean::logicalOr);
    }

    /** Stops one attempt, and leaves alone a job that has got the same name since. Returns false if the attempt has ended. */
    static Mono<Boolean> cancelRun(ApplicationStore store, String runId) {
        return RunningJobs.alive(store)
                .concatMapIterable(reported -> reported.active().running().entrySet())
                .filter(run -> run.getValue().id().equals(runId))
                .concatMap(run -> RunningJobs.stop(store, run.getKey(), STOP_OF_RUN))
                .reduce(false, Boolean::logicalOr);
    }

    private static Mono<Boolean> cancelStored(ApplicationStore store, QueuedJob job, CancelRequest request) {
        Trigger trigger = job.trigger();
        Mono<Boolean> stop = RunningJobs.stop(
                store,
                trigger.attempt().triggerId(),
                job.place() == QueuedJob.Place.CLAIMED ? STOP_OF_RUN : STOP_OF_WAITING);
        if (trigger.isRepeating()) {
            return job.place() == QueuedJob.Place.CLAIMED ? stop : Mono.just(false);
        }
        // A due job may be claimed between the read and the deletion.
        boolean mayRun = job.place() != QueuedJob.Place.SCHEDULED
                || job.at().isBefore(store.time().now().plusSeconds(1));
        return store.jobs()
                .delete(trigger.key())
                .then(mayRun ? stop : Mono.just(true))
                .delayUntil(done -> addToHistory(store, job, request));
    }

    /** The cancellation of a claimed job is reported by its instance. */
    private static Mono<Void> addToHistory(ApplicationStore store, QueuedJob job, CancelRequest request) {
        if (job.place() == QueuedJob.Place.CLAIMED || request.limits().maxBytes() == 0) {
            return Mono.empty();
        }
        TriggerAttempt attempt = job.trigger().attempt();
        JobRun run = new JobRun(
                attempt.triggerId(),
                request.job(),
                request.method(),
                JobRun.State.CANCELLED,
                attempt.number(),
                attempt.due(),
                store.time().now(),
                Duration.ZERO,
                "",
                null,
                null,
                List.of());
        return RunHistory.append(store, List.of(run), Map.of(), request.limits());
    }

    /** Whether a trigger that has waited in its instance is still wanted. */
    static Mono<Boolean> mayStart(ApplicationStore store, TriggerRef trigger) {
        if (trigger.isRetry()) {
            return PausedNames.has(store, trigger.method()).map(isPaused -> !isPaused);
        }
        return store.find(trigger.job())
                .filter(job -> job.place() == QueuedJob.Place.CLAIMED
                        && job.trigger().attempt().triggerId().equals(trigger.id()))
                .flatMap(job -> PausedNames.has(store, trigger.method(), trigger.job()))
                .map(isPaused -> !isPaused)
                .defaultIfEmpty(false);
    }
}
