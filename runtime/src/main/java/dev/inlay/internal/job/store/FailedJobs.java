package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * How each store keeps a trigger whose attempts are used up: as a job that is triggered once, in the queue of the failed triggers of its method,
 * where it is ordered by the time of the failure. It has the trigger's data, creation and due time, a new generation, no triggers, and one more
 * failure.
 *
 * <p>Its id is the {@linkplain TaskNames#tagOf tag of its name} and a half of its {@linkplain #firstNumber number}, so that it replaces an earlier failure of the
 * same registration and hour. While that one is being retried, or if another registration has the id, the next number is taken. A retry that fails again keeps
 * its key.
 */
public final class FailedJobs {

    /** The id is the end of the key. */
    public static final int ID_LENGTH = 16;

    private FailedJobs() {}

    /** What the keys of the failed triggers of a job's application start with. */
    public static String prefixOf(NamedJob job) {
        return JobKeys.failedOf(
                job.getMetadata().getNamespace(), job.getMetadata().getAppId());
    }

    /**
     * What the due time of a repeating job adds to the number of its failed trigger. A daily job keeps the failure of each day, and one that is
     * due each second does not fill the store. The numbers between those of two hours are for retries that are pending.
     */
    public static long offsetOf(@Nullable String schedule, Instant created, Instant due) {
        return schedule == null || schedule.isEmpty()
                ? 0
                : 64 * Duration.between(created, due).toHours();
    }

    /** The first number to try for the {@link #key}. */
    public static long firstNumber(Trigger trigger) {
        return trigger.generation()
                + offsetOf(
                        trigger.job().getJob().getSchedule(),
                        trigger.progress().created(),
                        trigger.progress().due());
    }

    /** The key under which a trigger is kept. */
    public static String key(Trigger trigger, long number) {
        return JobKeys.isFailed(trigger.key()) ? trigger.key() : prefixOf(trigger.job()) + id(trigger.name(), number);
    }

    public static String id(String job, long number) {
        return TaskNames.tagOf(job) + HexFormat.of().toHexDigits((int) number);
    }

    /** The end of the key of a failed trigger. */
    public static String idOf(String key) {
        return key.substring(key.length() - ID_LENGTH);
    }

    public static boolean isId(String text) {
        return text.length() == ID_LENGTH && text.chars().allMatch(HexFormat::isHexDigit);
    }

    /** The queue in which a trigger is kept. */
    public static String queueOf(Trigger trigger) {
        return QueueNames.failed(prefixOf(trigger.job()), methodOf(trigger));
    }

    /** Whose failure it is. A job that is no task names its method only in the target that it has while it is delivered. */
    public static String methodOf(Trigger trigger) {
        return trigger.target().isOfMethod() ? trigger.target().asMethod().name() : methodOf(trigger.jobKey());
    }

    /** The same as far as the name of the job tells. The reminders of an actor type count as one method. */
    public static String methodOf(JobKey job) {
        return job.target() instanceof JobTarget.Actor actor
                ? "(actor " + actor.type() + ")"
                : Objects.requireNonNullElse(TaskNames.methodOf(job.name()), JobMethodStatus.OTHER);
    }

    /** The job that is kept, without data. */
    public static NamedJob definition(Trigger trigger, String report) {
        NamedJob.Builder once = trigger.job().toBuilder().setUnknownFields(ExtraFields.reason(report));
        once.getJobBuilder().clearSchedule().clearTtl().clearRepeats().setDueTime("0s");
        return once.build();
    }

    /**
     * {@link JobStore#keep} for a store that has its failed triggers among its jobs.
     *
     * @param insert puts a failed trigger into {@link #queueOf its queue}, and returns false if its key is taken
     */
    public static Mono<Void> keep(
            JobStore store, Trigger trigger, String report, Function<Trigger, Mono<Boolean>> insert) {
        Progress last = trigger.progress();
        Progress progress = new Progress(last.created(), last.due(), 0, last.failures() + 1);
        NamedJob definition = definition(trigger, report);
        return Flux.range(0, Integer.MAX_VALUE)
                .map(taken -> new Trigger(
                        key(trigger, trigger.generation() + taken),
                        ThreadLocalRandom.current().nextLong(),
                        trigger.target(),
                        progress,
                        definition,
                        trigger.dataBytes()))
                .concatMap(
                        kept -> insert.apply(kept).flatMap(isNew -> isNew ? Mono.just(true) : isKept(store, kept)), 0)
                .any(isKept -> isKept)
                .then();
    }

    /** Whether the key of a failed trigger belongs to the same registration, as after a write whose reply was lost. */
    private static Mono<Boolean> isKept(JobStore store, Trigger kept) {
        return store.find(kept.key())
                .map(QueuedJob::trigger)
                .filter(other -> other.name().equals(kept.name())
                        && other.progress().created().equals(kept.progress().created()))
                .hasElement();
    }

    public static FailureReport reportOf(Trigger kept) {
        return FailureReport.parse(ExtraFields.reasonOf(kept.job()));
    }

    /** A kept trigger as it is listed. */
    public static FailedTrigger listed(Trigger kept, Instant failed, ListedData data) {
        return new FailedTrigger(
                idOf(kept.key()),
                kept.jobKey(),
                kept.progress().due(),
                failed,
                kept.progress().failures(),
                reportOf(kept).reason(),
                data.bytes(),
                data.data());
    }
}
