package dev.inlay.job.internal;

import dev.inlay.error.ErrorMessages;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobData;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.scheduler.JobTarget;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Keeps the jobs whose schedules are in the code equal to that code. The scheduler is all that instances share, so the
 * {@link Declarations} are the data of a job that is never due. It has no compare-and-set: an update that is lost is repeated by the
 * next round. Thread-safe.
 */
public final class DeclaredJobs {

    /** The name of the job with the declarations. */
    public static final String REGISTRY = "inlay.declared-jobs";

    private static final Logger LOG = LoggerFactory.getLogger(DeclaredJobs.class);

    private static final String NEVER = "2200-01-01T00:00:00Z";
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final JobScheduler scheduler;
    private final TimeSource time;
    private final Disposable.Swap rounds = Disposables.swap();
    private volatile Map<String, String> own = Map.of();
    private volatile boolean isStart;
    private volatile boolean isFailing;

    public DeclaredJobs(JobScheduler scheduler, TimeSource time) {
        this.scheduler = scheduler;
        this.time = time;
    }

    /**
     * Creates, replaces and deletes jobs, and goes on with that until {@link #stop}.
     *
     * @param schedules those of this instance, by the names of their jobs
     * @return completes after the first round, also if that will be retried; fails if there are schedules, but no scheduler
     */
    public Mono<Void> start(Map<String, String> schedules) {
        own = Map.copyOf(schedules);
        isStart = true;
        Sinks.Empty<Void> first = Sinks.empty();
        Mono<Boolean> round = Mono.defer(this::reconcile)
                .onErrorResume(error -> !hasReason(error, Reason.DISABLED), this::failed)
                .doOnNext(again -> first.tryEmitEmpty());
        rounds.update(round.flatMap(
                        again -> again ? Mono.delay(INTERVAL, time.scheduler()).thenReturn(true) : Mono.just(false))
                .repeat()
                .takeWhile(again -> again)
                .subscribe(null, first::tryEmitError));
        return first.asMono().onErrorComplete(error -> schedules.isEmpty());
    }

    /** The jobs stay, for the other instances or the next start. */
    public void stop() {
        rounds.dispose();
    }

    private Mono<Boolean> failed(Throwable error) {
        if (isFailing || own.isEmpty()) {
            LOG.debug("The declared jobs cannot be updated: {}", ErrorMessages.of(error));
        } else {
            LOG.warn("The schedules of @Job methods cannot be updated yet, retrying: {}", ErrorMessages.of(error));
        }
        isFailing = true;
        return Mono.just(true);
    }

    private Mono<Declarations> read() {
        return scheduler
                .get(key(REGISTRY))
                .map(job -> Declarations.decode(job.data().value()))
                .defaultIfEmpty(Declarations.NONE);
    }

    /**
     * A schedule is in the declarations before its job is created and until that is deleted, so that a crash leaves none behind.
     *
     * @return whether another round is needed
     */
    private Mono<Boolean> reconcile() {
        return read().flatMap(stored -> {
            // A process that keeps the jobs itself is the only instance.
            boolean isAlone = !scheduler.isShared();
            Instant now = time.now();
            Declarations next = (isAlone ? Declarations.NONE : stored.alive(now)).with(own, isStart, now);
            return Flux.fromIterable(stored.jobs().entrySet())
                    .filter(old -> !next.has(old.getKey(), old.getValue().schedule()))
                    .concatMap(old -> delete(job(old.getKey(), old.getValue().schedule())))
                    .then(next.equals(stored) ? Mono.empty() : write(next))
                    .thenMany(Flux.fromIterable(own.entrySet()))
                    .filter(declared -> next.has(declared.getKey(), declared.getValue()))
                    .concatMap(declared -> createOrReplace(job(declared.getKey(), declared.getValue())))
                    .then(Mono.fromSupplier(() -> {
                        isStart = false;
                        isFailing = false;
                        return !isAlone && !next.jobs().isEmpty();
                    }));
        });
    }

    private Mono<Void> write(Declarations declarations) {
        if (declarations.jobs().isEmpty()) {
            return scheduler.delete(key(REGISTRY));
        }
        JobData data = new JobData("", declarations.encode());
        return scheduler.schedule(new Job(key(REGISTRY), null, NEVER, null, null, data, null), true);
    }

    /** A job that the application has scheduled in another way since is not the declared one. */
    private Mono<Void> delete(Job declared) {
        return scheduler
                .get(declared.key())
                .filter(present -> isSame(present, declared))
                .flatMap(present -> scheduler
                        .delete(declared.key())
                        .doOnSuccess(done -> LOG.info(
                                "Deleted the job '{}', whose schedule is no longer declared: {}",
                                declared.key().name(),
                                declared.schedule())));
    }

    /** A job that is the same is left alone, so it keeps its progress. */
    private Mono<Void> createOrReplace(Job declared) {
        return scheduler
                .get(declared.key())
                .map(present -> isSame(present, declared) ? Mono.<Void>empty() : schedule(declared, true))
                .defaultIfEmpty(Mono.defer(() -> schedule(declared, false)))
                .flatMap(change -> change)
                // Another instance was faster.
                .onErrorComplete(error -> hasReason(error, Reason.EXISTS));
    }

    private Mono<Void> schedule(Job job, boolean overwrite) {
        return scheduler
                .schedule(job, overwrite)
                .doOnSuccess(
                        done -> LOG.info("Scheduled the job '{}': {}", job.key().name(), job.schedule()));
    }

    /** Ignores the failure policy, which a scheduler may fill in, and the due time, which a job gets when it is moved. */
    private static boolean isSame(Job present, Job declared) {
        return declared.equals(new Job(
                present.key(), present.schedule(), null, present.ttl(), present.repeats(), present.data(), null));
    }

    private static boolean hasReason(Throwable error, Reason reason) {
        return error instanceof JobSchedulerException rejected && rejected.reason() == reason;
    }

    private static Job job(String name, String schedule) {
        return new Job(key(name), schedule, null, null, null, JobData.NONE, null);
    }

    private static JobKey key(String name) {
        return new JobKey(JobTarget.APPLICATION, name);
    }
}
