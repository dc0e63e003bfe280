package dev.inlay.internal.job.client;

import dev.inlay.internal.job.control.JobPosition;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.internal.schedule.TriggerTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a declared job passes on to the job that replaces it after an edit, a rename or an absence. Pure.
 *
 * @param due the first due time that has not fired
 * @param inInitialDelay whether that is the end of the initial delay, and so says nothing about an earlier run
 */
public record ScheduleProgress(String schedule, Instant due, boolean inInitialDelay) {

    static ScheduleProgress of(JobSpec job, JobPosition position) {
        String dueTime = job.dueTime();
        // A job that has inherited progress, or was moved, has a point in time there.
        boolean hasDelay = dueTime != null && !dueTime.isEmpty() && dueTime.indexOf(':') < 0;
        return new ScheduleProgress(
                Objects.requireNonNull(job.schedule()), position.due(), hasDelay && position.triggered() == 0);
    }

    /** The progress once the run for {@link #due} has ended. */
    ScheduleProgress afterRun(Instant now) {
        TriggerTimes times = timesOf(schedule, now);
        Instant next = times == null ? null : times.nextAfter(due, 1, now);
        return new ScheduleProgress(schedule, Objects.requireNonNullElse(next, TriggerRule.NEVER), false);
    }

    /**
     * When the successor is first due; null if that is as for a new job. A missed due time is made up for, and a period counts from the last
     * due time that has fired.
     */
    @Nullable Instant firstDueOf(String successor, Instant now) {
        if (!due.isAfter(now)) {
            return due;
        }
        Duration period = periodOf(successor);
        if (period == null) {
            // A due time that both schedules have could pass before the successor is created.
            TriggerTimes times = timesOf(successor, now);
            return times != null && due.equals(times.first()) ? due : null;
        }
        if (!due.isBefore(TriggerRule.NEVER) || (inInitialDelay && !successor.equals(schedule))) {
            return null;
        }
        Duration former = periodOf(schedule);
        if (former != null) {
            return due.minus(former).plus(period);
        }
        // A cron expression does not tell when it has fired last.
        return due.isBefore(now.plus(period)) ? due : now.plus(period);
    }

    private static @Nullable Duration periodOf(String schedule) {
        TriggerTimes times = schedule.strip().startsWith("@every") ? timesOf(schedule, Instant.EPOCH) : null;
        Instant first = times == null ? null : times.first();
        return first == null ? null : Duration.between(Instant.EPOCH, first);
    }

    /** Null for the syntax of a later release. */
    private static @Nullable TriggerTimes timesOf(String schedule, Instant created) {
        try {
            return TriggerTimes.of(schedule, null, null, null, created, ZoneId.systemDefault());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
