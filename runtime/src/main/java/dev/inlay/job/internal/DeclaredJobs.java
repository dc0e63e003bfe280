package dev.inlay.job.internal;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.schedule.CronDifference;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.job.JobOptions;
import dev.inlay.job.internal.control.ControlCall;
import dev.inlay.job.internal.control.JobControl;
import dev.inlay.job.internal.control.RunQuery;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobData;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.scheduler.JobTarget;
import dev.inlay.scheduler.internal.ScheduleSyntax;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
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
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final Set<String> pendingOnce = ConcurrentHashMap.newKeySet();
    private volatile Map<String, String> own = Map.of();
    private volatile Map<String, JobOptions> options = Map.of();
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
        Map<String, JobOptions> jobs = new HashMap<>();
        schedules.forEach((name, schedule) -> jobs.put(name, JobOptions.cron(schedule)));
        return declare(jobs);
    }

    /**
     * As {@link #start}. A due time and a failure policy apply when a job is created. A job without a schedule is created once for this
     * start, unless it exists.
     */
    public Mono<Void> declare(Map<String, JobOptions> jobs) {
        Map<String, String> schedules = new TreeMap<>();
        jobs.forEach((name, job) -> {
            if (job.schedule() == null) {
                pendingOnce.add(name);
            } else {
                schedules.put(name, job.schedule());
            }
        });
        options = Map.copyOf(jobs);
        own = schedules;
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
        return first.asMono().onErrorComplete(error -> jobs.isEmpty());
    }

    /** The jobs stay, for the other instances or the next start. */
    public void stop() {
        rounds.dispose();
    }

    private Mono<Boolean> failed(Throwable error) {
        if (isFailing || options.isEmpty()) {
            LOG.debug("The declared jobs cannot be updated: {}", ErrorMessages.of(error));
        } else {
            LOG.warn("The schedules of job methods cannot be updated yet, retrying: {}", ErrorMessages.of(error));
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
                    .map(Map.Entry::getKey)
                    .concatWith(Flux.fromIterable(pendingOnce))
                    .concatMap(this::apply)
                    .then(Mono.fromSupplier(() -> {
                        isStart = false;
                        isFailing = false;
                        return (!isAlone && !next.jobs().isEmpty()) || !refused.isEmpty();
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

    /** A job that the scheduler refuses does not hold up the others, and is tried again in each round. */
    private Mono<Void> apply(String name) {
        JobOptions declared = Objects.requireNonNull(options.get(name));
        Job job = new Job(
                key(name), declared.schedule(), declared.dueTime(), null, null, JobData.NONE, declared.failurePolicy());
        return (job.schedule() == null ? scheduler.schedule(job, false) : createOrReplace(job))
                // Another instance was faster.
                .onErrorComplete(error -> hasReason(error, Reason.EXISTS))
                .doOnSuccess(done -> {
                    pendingOnce.remove(name);
                    refused.remove(name);
                })
                .onErrorResume(DeclaredJobs::isRefusal, error -> Mono.fromRunnable(() -> report(job, error)));
    }

    private void report(Job job, Throwable refusal) {
        if (refused.add(job.key().name())) {
            LOG.error(
                    "The job '{}' does not run until the scheduler accepts it: {}{}",
                    job.key().name(),
                    ErrorMessages.of(refusal),
                    isExtended(job)
                            ? ". Dapr's scheduler and those of earlier releases have no fixed delay, no L, W, # or 7, and not Spring's meaning of the day fields (cure: Inlay's current scheduler, or a schedule without these)"
                            : "");
        }
    }

    /** A job that is the same is left alone, so it keeps its progress. */
    private Mono<Void> createOrReplace(Job declared) {
        return scheduler
                .get(declared.key())
                .map(present -> isSame(present, declared) ? repair(present) : create(declared, true))
                .defaultIfEmpty(Mono.defer(() -> create(declared, false)))
                .flatMap(change -> change);
    }

    private Mono<Void> create(Job job, boolean overwrite) {
        return schedule(job, overwrite).onErrorResume(DeclaredJobs::isRefusal, error -> {
            String plain = inSyntaxOfDapr(job.schedule());
            return plain == null ? Mono.error(error) : schedule(withSchedule(job, plain), overwrite);
        });
    }

    /** An instance of an earlier release can trigger a job whose schedule it cannot read, and then leaves it without a next time. */
    private Mono<Void> repair(Job present) {
        JobControl control = isExtended(present) ? scheduler.extension(JobControl.class) : null;
        if (control == null) {
            return Mono.empty();
        }
        String name = present.key().name();
        return control.call(ControlCall.STATUS, new RunQuery(name, name, false, 1, Duration.ZERO))
                .filter(status -> !status.nextTime().isBefore(TriggerRule.NEVER))
                .flatMap(status -> schedule(withSchedule(present, present.schedule()), true));
    }

    /** Null unless it is a cron expression of Spring that has the same days there. */
    private static @Nullable String inSyntaxOfDapr(@Nullable String schedule) {
        if (schedule == null || !schedule.startsWith(ScheduleSyntax.SPRING)) {
            return null;
        }
        String plain = ScheduleSyntax.withoutSpring(schedule);
        return ScheduleSyntax.isExtended(plain) || CronDifference.of(plain, ZoneOffset.UTC) == CronDifference.DAYS
                ? null
                : plain;
    }

    private static boolean isExtended(Job job) {
        return job.schedule() != null && ScheduleSyntax.isExtended(job.schedule());
    }

    /** Without a due time. */
    private static Job withSchedule(Job job, @Nullable String schedule) {
        return new Job(job.key(), schedule, null, null, null, job.data(), job.failurePolicy());
    }

    private Mono<Void> schedule(Job job, boolean overwrite) {
        return scheduler
                .schedule(job, overwrite)
                .doOnSuccess(
                        done -> LOG.info("Scheduled the job '{}': {}", job.key().name(), job.schedule()));
    }

    /** Ignores the failure policy, which a scheduler may fill in, and the due time, which a job gets when it is moved. */
    private static boolean isSame(Job present, Job declared) {
        String schedule = present.schedule();
        return schedule != null
                && present.ttl() == null
                && present.repeats() == null
                && !present.data().isPresent()
                && (schedule.equals(declared.schedule()) || schedule.equals(inSyntaxOfDapr(declared.schedule())));
    }

    /** Not every scheduler distinguishes an invalid job from another failure. */
    private static boolean isRefusal(Throwable error) {
        return hasReason(error, Reason.INVALID) || hasReason(error, Reason.FAILED);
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

    /** Whether the code of this instance declares the schedule of a job, which is therefore restored after a deletion. */
    public boolean hasSchedule(String name) {
        return own.containsKey(name);
    }
}
