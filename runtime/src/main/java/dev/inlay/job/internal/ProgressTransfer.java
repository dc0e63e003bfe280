package dev.inlay.job.internal;

import dev.inlay.job.internal.Declarations.Declaration;
import dev.inlay.job.internal.control.ControlCall;
import dev.inlay.job.internal.control.JobControl;
import dev.inlay.job.internal.control.JobPosition;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Carries the progress of a declared job over to its successor. The progress is stored before the job is deleted, and is deleted after the
 * successor was created, so a crash in between loses none. Thread-safe.
 */
final class ProgressTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(DeclaredJobs.class);

    /** Longer than it takes to claim a job that is due, and to delete one whose position has been read. */
    private static final Duration DUE_MARGIN = Duration.ofSeconds(2);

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
     * @param hasSuccessor whether another declaration continues the schedule
     * @return false if that has to wait for the end of a run
     */
    Mono<Boolean> retire(Job job, Declaration declaration, boolean hasSuccessor) {
        String name = job.key().name();
        return position(name).singleOptional().flatMap(position -> {
            if (position.isPresent() && mustWait(name, position.get())) {
                return Mono.just(false);
            }
            awaited.remove(name);
            return Mono.justOrEmpty(position)
                    .map(found ->
                            new DormantSchedule(name, declaration.formerNames(), progress(job, found), time.now()))
                    .delayUntil(dormant::put)
                    .onErrorComplete(DeclaredJobs::isRefusal)
                    .hasElement()
                    .delayUntil(isKept -> scheduler.delete(job.key()))
                    .doOnNext(isKept -> log(name, declaration.schedule(), isKept, hasSuccessor))
                    .thenReturn(true);
        });
    }

    /**
     * Only the end of a run tells whether its due time is done or must be repeated. A job that runs almost all the time would never be
     * replaced, so a later run is not waited for.
     */
    private boolean mustWait(String name, JobPosition position) {
        return (isRunning(position) || isAboutToRun(position))
                && awaited.computeIfAbsent(name, first -> position.due()).equals(position.due());
    }

    /** Another instance could run the job before it is deleted, and the successor would repeat that due time. */
    private boolean isAboutToRun(JobPosition position) {
        return scheduler.isShared()
                && Duration.between(time.now(), position.due()).abs().compareTo(DUE_MARGIN) < 0;
    }

    /** The only instance applies its declarations before it runs jobs. */
    private boolean isRunning(JobPosition position) {
        return position.isClaimed() && scheduler.isShared();
    }

    private ScheduleProgress progress(Job job, JobPosition position) {
        ScheduleProgress progress = ScheduleProgress.of(job, position);
        return isRunning(position) ? progress.afterRun(time.now()) : progress;
    }

    private static void log(String name, String schedule, boolean isKept, boolean hasSuccessor) {
        if (!isKept) {
            LOG.info("Deleted the job '{}', whose schedule is no longer declared: {}", name, schedule);
        } else if (!hasSuccessor) {
            LOG.info(
                    "The job '{}' is dormant, because no instance declares its schedule: {}. It continues if one does within {} days",
                    name,
                    schedule,
                    DormantSchedules.MAX_AGE.toDays());
        }
    }

    /** Empty if the scheduler does not tell it, as Dapr's and those of earlier releases. */
    private Mono<JobPosition> position(String name) {
        JobControl control = scheduler.extension(JobControl.class);
        return control == null
                ? Mono.empty()
                : control.call(ControlCall.POSITION, name).onErrorComplete(DeclaredJobs::isRefusal);
    }

    /**
     * Creates a declared job with the progress that it has left behind, under its own name or another one.
     *
     * @param all the dormant schedules, which may have been read a moment ago
     */
    Mono<Void> resume(
            Job declared, List<String> formerNames, Mono<List<DormantSchedule>> all, Function<Job, Mono<Void>> create) {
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

    /** The declared job with the progress of one that another version has created in the meantime. */
    Mono<Job> succeeding(Job declared, Job present) {
        return position(present.key().name())
                .map(position -> continuing(declared, progress(present, position)))
                .defaultIfEmpty(declared);
    }

    private Job continuing(Job job, @Nullable ScheduleProgress progress) {
        String schedule = job.schedule();
        Instant first = progress == null || schedule == null ? null : progress.firstDueOf(schedule, time.now());
        return first == null
                ? job
                : new Job(job.key(), schedule, first.toString(), null, null, job.data(), job.failurePolicy());
    }
}
