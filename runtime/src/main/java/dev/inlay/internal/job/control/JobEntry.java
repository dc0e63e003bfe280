package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.job.JobStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A stored job without its data.
 *
 * @param schedule empty for a job that is due once
 * @param repeats null without a limit
 * @param pausedMethod the name of its method if that is paused
 * @param isDeclared whether an annotation declares its schedule
 */
public record JobEntry(
        String name,
        String schedule,
        @Nullable Integer repeats,
        JobStatus.State state,
        Instant nextTime,
        int failedAttempts,
        @Nullable String pausedMethod,
        boolean isDeclared) {

    static JobEntry of(QueuedJob job, boolean isPaused, boolean hasRun, Instant now) {
        Trigger trigger = job.trigger();
        Progress progress = trigger.progress();
        boolean isDue = job.place() != QueuedJob.Place.SCHEDULED || !job.at().isAfter(now);
        JobStatus.State waiting =
                isPaused ? JobStatus.State.PAUSED : isDue ? JobStatus.State.DUE : JobStatus.State.SCHEDULED;
        return new JobEntry(
                trigger.name(),
                trigger.schedule(),
                trigger.repeats(),
                hasRun && job.place() == QueuedJob.Place.CLAIMED ? JobStatus.State.RUNNING : waiting,
                isPaused && (progress.failures() == 0 || job.at().equals(TriggerRule.NEVER))
                        ? progress.due()
                        : job.at(),
                progress.failures(),
                null,
                false);
    }

    /** Adds what the store does not know. */
    public JobEntry with(@Nullable String pausedMethod, boolean isDeclared) {
        JobStatus.State shown =
                pausedMethod == null || state == JobStatus.State.RUNNING ? state : JobStatus.State.PAUSED;
        return new JobEntry(name, schedule, repeats, shown, nextTime, failedAttempts, pausedMethod, isDeclared);
    }
}
