package dev.inlay.internal.job.client;

import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.JobPosition;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Carries the progress of a declared job over to its successor. The scheduler exchanges the job for the record of its progress in one step,
 * so no run comes between the two. The record is deleted after the successor was created, so a crash loses none. Thread-safe.
 */
final class ProgressTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(DeclaredJobs.class);

    /** In one round, for a job that goes on between the read of its position and the exchange. */
    private static final int RETRIES = 3;

    /** The declaration that continues a schedule. */
    enum Successor {
        NONE,
        SAME_NAME,
        OTHER_NAME
    }

    private final JobScheduler scheduler;
    private final DormantSchedules dormant;
    private final TimeSource time;

    /** The due times of the runs whose end this instance waits for, by the names of their jobs. */
    private final Map<String, Instant> awaited = new ConcurrentHashMap<>();

    ProgressTransfer(JobScheduler scheduler, DormantSchedules dormant, TimeSource time) {
        this.scheduler = scheduler;
        this.dormant = dormant;
        this.time = time;
    }

    /**
     * Replaces a job by the record of its progress.
     *
     * @param formerNames those of its declaration
     * @return false if that has to wait for the end of a run
     */
    Mono<Boolean> retire(JobSpec job, List<String> formerNames, Successor successor) {
        String name = job.key().name();
        Mono<Boolean> withoutProgress = Mono.defer(() -> scheduler.delete(job.key()))
                .doOnSuccess(done -> LOG.info(
                        "Deleted the job '{}', whose schedule is no longer declared: {}", name, job.schedule()))
                .thenReturn(true);
        JobControl control = scheduler.extension(JobControl.class);
        if (control == null) {
            return withoutProgress;
        }
        return Mono.defer(() -> control.call(ControlCall.POSITION, name))
                .flatMap(position -> mustWait(name, position, successor)
                        ? Mono.just(false)
                        : exchange(control, job, formerNames, position).doOnNext(done -> logIfDormant(job, successor)))
                .switchIfEmpty(isGone(job).filter(Boolean::booleanValue))
                .repeat(RETRIES)
                .next()
                .defaultIfEmpty(false)
                // Other schedulers tell no position, and a name can be too long for a record.
                .onErrorResume(DeclaredJobs::isRefusal, refusal -> withoutProgress)
                .doOnNext(isDone -> {
                    if (isDone) {
                        settled(name);
                    }
                });
    }

    /** Whether another instance has retired the job, and perhaps created its successor. */
    private Mono<Boolean> isGone(JobSpec job) {
        return Mono.defer(() -> scheduler.get(job.key()))
                .map(present -> !Objects.equals(present.schedule(), job.schedule()))
                .defaultIfEmpty(true);
    }

    /** Empty if the job is no longer at that position. */
    private Mono<Boolean> exchange(JobControl control, JobSpec job, List<String> formerNames, JobPosition position) {
        DormantSchedule record =
                new DormantSchedule(job.key().name(), formerNames, progress(job, position), time.now());
        return control.call(ControlCall.RETIRE, DormantSchedules.retirement(record, position))
                .filter(Boolean::booleanValue);
    }

    /**
     * Only the end of a run tells whether its due time is done or must be repeated. A job that runs almost all the time would never be
     * edited, so a later run is not waited for. A rename does wait for it, because only the runs of one name exclude each other.
     */
    private boolean mustWait(String name, JobPosition position, Successor successor) {
        return isRunning(position)
                && (successor == Successor.OTHER_NAME
                        || awaited.computeIfAbsent(name, first -> position.due())
                                .equals(position.due()));
    }

    /** The job is as it is declared, whichever instance has changed it, so a later change waits for a run again. */
    void settled(String name) {
        awaited.remove(name);
    }

    /** The only instance applies its declarations before it runs jobs. */
    private boolean isRunning(JobPosition position) {
        return position.isClaimed() && scheduler.isShared();
    }

    private ScheduleProgress progress(JobSpec job, JobPosition position) {
        ScheduleProgress progress = ScheduleProgress.of(job, position);
        return isRunning(position) ? progress.afterRun(time.now()) : progress;
    }

    private static void logIfDormant(JobSpec job, Successor successor) {
        if (successor == Successor.NONE) {
            LOG.info(
                    "The job '{}' is dormant, because no instance declares its schedule: {}. It continues if one does within {} days",
                    job.key().name(),
                    job.schedule(),
                    DormantSchedules.MAX_AGE.toDays());
        }
    }

    /**
     * Creates a declared job with the progress that it has left behind, under its own name or another one.
     *
     * @param all the dormant schedules, which may have been read a moment ago
     */
    Mono<Void> resume(
            JobSpec declared,
            List<String> formerNames,
            Mono<List<DormantSchedule>> all,
            Function<JobSpec, Mono<Void>> create) {
        String name = declared.key().name();
        return Flux.just(name)
                .concatWith(Flux.fromIterable(formerNames))
                .concatWith(all.flatMapIterable(found -> found)
                        .filter(schedule -> schedule.isOf(name, formerNames))
                        .map(DormantSchedule::name))
                .distinct()
                .concatMap(dormant::get)
                .collectList()
                .flatMap(found -> {
                    Optional<ScheduleProgress> latest = found.stream()
                            .max(Comparator.comparing(DormantSchedule::since))
                            .map(DormantSchedule::progress);
                    return create.apply(continuing(declared, latest.orElse(null)))
                            .thenMany(Flux.fromIterable(found))
                            .concatMap(dormant::delete)
                            .then();
                });
    }

    private JobSpec continuing(JobSpec job, @Nullable ScheduleProgress progress) {
        String schedule = job.schedule();
        Instant first = progress == null || schedule == null ? null : progress.firstDueOf(schedule, time.now());
        return first == null
                ? job
                : new JobSpec(job.key(), schedule, first.toString(), null, null, job.data(), job.failurePolicy());
    }
}
