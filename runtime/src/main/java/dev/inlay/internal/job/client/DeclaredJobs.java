package dev.inlay.internal.job.client;

import dev.inlay.internal.job.client.ProgressTransfer.Successor;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.RunQuery;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.schedule.CronDifference;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.internal.state.StoreLease;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.support.ScheduleSyntax;
import dev.inlay.job.JobOptions;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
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
 * next round. A job that is edited, renamed or no longer declared leaves its progress as a {@link DormantSchedule}. Thread-safe.
 */
public final class DeclaredJobs {

    private static final Logger LOG = LoggerFactory.getLogger(DeclaredJobs.class);

    static final String NEVER = "2200-01-01T00:00:00Z";
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final JobScheduler scheduler;
    private final TimeSource time;
    private final Supplier<Map<String, List<String>>> formerNames;
    private final DormantSchedules dormant;
    private final ProgressTransfer progress;
    private final AtomicBoolean hasRounds = new AtomicBoolean();

    /** The names that this instance has not yet declared since its start. */
    private final Set<String> takeovers = ConcurrentHashMap.newKeySet();

    private final Disposable.Swap rounds = Disposables.swap();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final Set<String> pendingOnce = ConcurrentHashMap.newKeySet();
    private volatile Map<String, String> own = Map.of();
    private volatile Map<String, JobOptions> options = Map.of();
    private volatile boolean isStarted;
    private volatile boolean isSweepDue;
    private volatile Map<String, List<String>> carriedPauses = Map.of();
    private volatile boolean isFailing;

    public DeclaredJobs(JobScheduler scheduler, TimeSource time) {
        this(scheduler, Map::of, time);
    }

    /** @param formerNames gives those of the methods and of their jobs, by the current names */
    public DeclaredJobs(JobScheduler scheduler, Supplier<Map<String, List<String>>> formerNames, TimeSource time) {
        this.scheduler = scheduler;
        this.formerNames = formerNames;
        this.time = time;
        this.dormant = new DormantSchedules(scheduler, time);
        this.progress = new ProgressTransfer(scheduler, dormant, time);
    }

    /**
     * Creates, replaces and deletes jobs, and goes on with that until {@link #stop}.
     *
     * @param schedules those of this instance, by the names of their jobs
     * @return completes after the first round, also if that will be retried; fails if there are schedules, but no scheduler or no store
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
        takeovers.addAll(schedules.keySet());
        isStarted = true;
        hasRounds.set(true);
        return startRounds().onErrorComplete(error -> jobs.isEmpty());
    }

    /** Completes after the first one. */
    private Mono<Void> startRounds() {
        Sinks.Empty<Void> first = Sinks.empty();
        Mono<Boolean> round = Mono.defer(this::reconcile)
                .contextWrite(StoreLease::withoutTimeLimit)
                .onErrorResume(
                        error -> !hasReason(error, Reason.DISABLED) && !hasReason(error, Reason.NO_STORE), this::failed)
                .doOnNext(again -> first.tryEmitEmpty());
        rounds.update(round.flatMap(
                        again -> again ? Mono.delay(INTERVAL, time.scheduler()).thenReturn(true) : Mono.just(false))
                .repeat()
                .takeWhile(again -> again)
                .subscribe(null, first::tryEmitError, () -> hasRounds.set(false)));
        return first.asMono();
    }

    /**
     * Whether a job for which this instance has no method belongs to a method of another instance. This instance then watches the
     * declarations, so that the job goes dormant if the other one is gone. Fails if the declarations cannot be read, as in a newer format, so
     * that the job waits for an instance that can tell.
     */
    public Mono<Boolean> isDeclaredElsewhere(DueJob job) {
        if (!isStarted || job.data().isPresent() || !scheduler.isShared()) {
            return Mono.just(false);
        }
        return read().map(stored -> stored.jobs().containsKey(job.key().name())).doOnNext(isDeclared -> {
            if (isDeclared && !rounds.isDisposed() && !hasRounds.getAndSet(true)) {
                startRounds().onErrorComplete().subscribe();
            }
        });
    }

    public DormantSchedules dormant() {
        return dormant;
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
                .get(key(ReservedJobs.REGISTRY))
                .map(job -> Declarations.decode(job.data().value()))
                .defaultIfEmpty(Declarations.NONE);
    }

    /**
     * A schedule is in the declarations before its job is created and until that is deleted, so that a crash leaves none behind.
     *
     * @return whether another round is needed
     */
    private Mono<Boolean> reconcile() {
        Map<String, List<String>> former = formerNames.get();
        return carryPauses(former).then(read()).flatMap(stored -> {
            Instant now = time.now();
            // A process that keeps the jobs itself is the only instance.
            Declarations wanted =
                    (scheduler.isShared() ? stored.alive(now) : Declarations.NONE).with(own, former, takeovers, now);
            return Flux.fromIterable(stored.jobs().entrySet())
                    .filter(old -> !wanted.has(old.getKey(), old.getValue().schedule()))
                    .concatMap(old -> retire(old.getKey(), old.getValue(), wanted)
                            .filter(isDone -> !isDone)
                            .map(waits -> old))
                    .collectMap(Map.Entry::getKey, Map.Entry::getValue)
                    .flatMap(running -> update(stored, wanted, new Declarations(running)));
        });
    }

    /** Before a job is created that may be due at once. */
    private Mono<Void> carryPauses(Map<String, List<String>> former) {
        return former.equals(carriedPauses)
                ? Mono.empty()
                : FormerPauses.carryOver(scheduler, former).doOnSuccess(done -> carriedPauses = former);
    }

    /** @param running those that are no longer wanted, but whose jobs wait for the end of a run */
    private Mono<Boolean> update(Declarations stored, Declarations wanted, Declarations running) {
        Declarations next = wanted.keeping(running.jobs());
        Mono<List<DormantSchedule>> known = Mono.defer(dormant::list).cache();
        List<String> applied = own.entrySet().stream()
                .filter(declared -> wanted.has(declared.getKey(), declared.getValue()))
                .map(Map.Entry::getKey)
                .filter(name -> !running.continues(
                        name, Objects.requireNonNull(wanted.jobs().get(name))))
                .toList();
        boolean isSweep = isSweepDue;
        return (next.equals(stored) ? Mono.<Void>empty() : write(next))
                .thenMany(Flux.fromIterable(applied))
                .concatWith(Flux.fromIterable(pendingOnce))
                .concatMap(name -> apply(name, known))
                .then(isSweep ? sweep(applied) : Mono.empty())
                .then(Mono.fromSupplier(() -> {
                    // Not in the round of the start, which the application waits for.
                    isSweepDue = takeovers.removeAll(applied);
                    isFailing = false;
                    return (scheduler.isShared() && !next.jobs().isEmpty())
                            || !running.jobs().isEmpty()
                            || !refused.isEmpty();
                }));
    }

    /** Deletes the records of jobs that exist, as after a crash or after an earlier release has created them. */
    private Mono<Void> sweep(List<String> existing) {
        Map<String, List<String>> former = formerNames.get();
        return Mono.defer(dormant::list)
                .flatMapIterable(all -> all)
                .filter(schedule -> existing.stream()
                        .anyMatch(name ->
                                !refused.contains(name) && schedule.isOf(name, former.getOrDefault(name, List.of()))))
                .concatMap(dormant::delete)
                .then();
    }

    private Mono<Void> write(Declarations declarations) {
        if (declarations.jobs().isEmpty()) {
            return scheduler.delete(key(ReservedJobs.REGISTRY));
        }
        JobData data = new JobData("", declarations.encode());
        return scheduler.schedule(new JobSpec(key(ReservedJobs.REGISTRY), null, NEVER, null, null, data, null), true);
    }

    /**
     * A job that the application has scheduled in another way since is not the declared one.
     *
     * @return false if the job has to stay for now
     */
    private Mono<Boolean> retire(String name, Declarations.Declaration declaration, Declarations wanted) {
        return scheduler
                .get(key(name))
                .filter(present -> isSame(present, job(name, declaration.schedule())))
                .flatMap(present ->
                        progress.retire(present, declaration.formerNames(), successor(name, declaration, wanted)))
                .defaultIfEmpty(true);
    }

    private static Successor successor(String name, Declarations.Declaration declaration, Declarations wanted) {
        if (wanted.jobs().containsKey(name)) {
            return Successor.SAME_NAME;
        }
        return wanted.continues(name, declaration) ? Successor.OTHER_NAME : Successor.NONE;
    }

    /** A job that the scheduler refuses does not hold up the others, and is tried again in each round. */
    private Mono<Void> apply(String name, Mono<List<DormantSchedule>> known) {
        JobOptions declared = Objects.requireNonNull(options.get(name));
        JobSpec job = new JobSpec(
                key(name), declared.schedule(), declared.dueTime(), null, null, JobData.NONE, declared.failurePolicy());
        return (job.schedule() == null ? scheduler.schedule(job, false) : createOrReplace(job, known))
                // Another instance was faster.
                .onErrorComplete(error -> hasReason(error, Reason.EXISTS))
                .doOnSuccess(done -> {
                    pendingOnce.remove(name);
                    refused.remove(name);
                })
                .onErrorResume(DeclaredJobs::isRefusal, error -> Mono.fromRunnable(() -> report(job, error)));
    }

    private void report(JobSpec job, Throwable refusal) {
        if (refused.add(job.key().name())) {
            LOG.error(
                    "The job '{}' does not run until the scheduler accepts it: {}{}",
                    job.key().name(),
                    ErrorMessages.of(refusal),
                    isExtended(job)
                            ? ". Dapr's scheduler has no fixed delay, no L, W, # or 7, and not Spring's meaning of the day fields (cure: Inlay's scheduler, or a schedule without these)"
                            : "");
        }
    }

    /** A job that is the same is left alone, so it keeps its progress. */
    private Mono<Void> createOrReplace(JobSpec declared, Mono<List<DormantSchedule>> known) {
        List<String> former = formerNames.get().getOrDefault(declared.key().name(), List.of());
        Mono<Void> resume = Mono.defer(() -> progress.resume(declared, former, known, job -> create(job, false)));
        return scheduler
                .get(declared.key())
                .map(present -> {
                    if (isSame(present, declared)) {
                        progress.settled(declared.key().name());
                        return repair(present);
                    }
                    // Another version may have put its job back in the meantime.
                    return isLikeDeclared(present)
                            ? progress.retire(present, former, Successor.SAME_NAME)
                                    .flatMap(isDone -> isDone ? resume : Mono.<Void>empty())
                            : create(declared, true);
                })
                .defaultIfEmpty(resume)
                .flatMap(change -> change);
    }

    private Mono<Void> create(JobSpec job, boolean overwrite) {
        return schedule(job, overwrite).onErrorResume(DeclaredJobs::isRefusal, error -> {
            String plain = inSyntaxOfDapr(job.schedule());
            return plain == null ? Mono.error(error) : schedule(withSchedule(job, plain, job.dueTime()), overwrite);
        });
    }

    /** A stored job has no next time if a release that could not read its schedule has triggered it. */
    private Mono<Void> repair(JobSpec present) {
        JobControl control = isExtended(present) ? scheduler.extension(JobControl.class) : null;
        if (control == null) {
            return Mono.empty();
        }
        String name = present.key().name();
        return control.call(ControlCall.STATUS, new RunQuery(name, name, false, 1, Duration.ZERO))
                .filter(status -> !status.nextTime().isBefore(TriggerRule.NEVER))
                .flatMap(status -> schedule(withSchedule(present, present.schedule(), null), true));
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

    private static boolean isExtended(JobSpec job) {
        return job.schedule() != null && ScheduleSyntax.isExtended(job.schedule());
    }

    private static JobSpec withSchedule(JobSpec job, @Nullable String schedule, @Nullable String dueTime) {
        return new JobSpec(job.key(), schedule, dueTime, null, null, job.data(), job.failurePolicy());
    }

    private Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return scheduler
                .schedule(job, overwrite)
                .doOnSuccess(
                        done -> LOG.info("Scheduled the job '{}': {}", job.key().name(), job.schedule()));
    }

    /** Ignores the failure policy, which a scheduler may fill in, and the due time, which a job gets when it is moved. */
    private static boolean isSame(JobSpec present, JobSpec declared) {
        String schedule = present.schedule();
        return schedule != null
                && isLikeDeclared(present)
                && (schedule.equals(declared.schedule()) || schedule.equals(inSyntaxOfDapr(declared.schedule())));
    }

    private static boolean isLikeDeclared(JobSpec job) {
        return job.schedule() != null
                && !job.schedule().isEmpty()
                && job.ttl() == null
                && job.repeats() == null
                && !job.data().isPresent();
    }

    /** Not every scheduler distinguishes an invalid job from another failure. */
    static boolean isRefusal(Throwable error) {
        return hasReason(error, Reason.INVALID) || hasReason(error, Reason.FAILED);
    }

    private static boolean hasReason(Throwable error, Reason reason) {
        return error instanceof JobSchedulerException rejected && rejected.reason() == reason;
    }

    private static JobSpec job(String name, String schedule) {
        return new JobSpec(key(name), schedule, null, null, null, JobData.NONE, null);
    }

    static JobKey key(String name) {
        return new JobKey(JobTarget.APPLICATION, name);
    }

    /** Whether the code of this instance declares the schedule of a job, which is therefore restored after a deletion. */
    public boolean hasSchedule(String name) {
        return own.containsKey(name);
    }
}
