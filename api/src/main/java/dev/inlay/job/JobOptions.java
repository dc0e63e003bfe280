package dev.inlay.job;

import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ScheduleSyntax;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of a job and its policy for failures, for {@link JobClient}.
 *
 * <p>Start from {@link #at}, {@link #after}, {@link #every}, {@link #fixedDelay}, {@link #cron} or {@link #springCron}.
 * The options are immutable, so each method
 * that changes an option returns a copy. They are validated when the job is scheduled.
 *
 * @param schedule a cron expression with seconds, or a period such as {@code @every 5m}, or a shortcut such as
 *     {@code @daily}; {@code null} to trigger the job once
 * @param dueTime the time of the first trigger: a delay such as {@code 30s}, or a point in time in the format of RFC
 *     3339; {@code null} for the first time of the schedule
 * @param ttl the expiry of the job: a duration from the due time, or a point in time; {@code null} for no expiry
 * @param repeats the total number of triggers, or {@code null} for no limit
 * @param failurePolicy the retries after a failed trigger, or {@code null} for three retries that are one second apart
 */
public record JobOptions(
        @Nullable String schedule,
        @Nullable String dueTime,
        @Nullable String ttl,
        @Nullable Integer repeats,
        @Nullable FailurePolicy failurePolicy) {

    /**
     * Returns options that trigger a job once, at a point in time.
     *
     * @param time the due time. If it is in the past, the job is due immediately
     * @return the new options
     */
    public static JobOptions at(Instant time) {
        return new JobOptions(null, time.toString(), null, null, null);
    }

    /**
     * Returns options that trigger a job once, after a delay.
     *
     * @param delay the time from scheduling the job until it is due
     * @return the new options
     */
    public static JobOptions after(Duration delay) {
        return new JobOptions(null, Durations.format(delay), null, null, null);
    }

    /**
     * Returns options that trigger a job repeatedly, for the first time one period after it is scheduled.
     *
     * @param period the interval between two triggers, at least one millisecond
     * @return the new options
     */
    public static JobOptions every(Duration period) {
        return cron("@every " + Durations.format(period));
    }

    /**
     * Returns options that trigger a job by a cron expression.
     *
     * <p>The six fields are second, minute, hour, day of month, month and day of week. If both the day of month and
     * the day of week are restricted, it is sufficient that one of them matches. An expression with {@code L}, {@code W},
     * {@code #}, or 7 for Sunday has the meaning of {@link #springCron} instead.
     *
     * @param expression an expression such as {@code 0 30 8 * * MON-FRI}, optionally with a time zone, as in
     *     {@code TZ=Europe/Berlin 0 30 8 * * *}, or a shortcut such as {@code @hourly} or {@code @daily}
     * @return the new options
     */
    public static JobOptions cron(String expression) {
        return new JobOptions(expression, null, null, null, null);
    }

    /**
     * Returns options that trigger a job by a cron expression with the syntax and the meaning of Spring's {@code @Scheduled}.
     *
     * <p>A day must match both the day of month and the day of week. Due times that pass during a run are left out. Dapr's
     * scheduler refuses such a job.
     *
     * @param expression an expression such as {@code 0 0 9 1-7 * MON} or {@code 0 0 18 LW * *}
     * @param zone the time zone in which the expression is evaluated
     * @return the new options
     */
    public static JobOptions springCron(String expression, ZoneId zone) {
        return cron(ScheduleSyntax.SPRING + "TZ=" + zone.getId() + " " + expression.strip());
    }

    /**
     * Returns options that trigger a job repeatedly with a pause between its runs, for the first time one delay after it is
     * scheduled. Dapr's scheduler refuses such a job.
     *
     * @param delay the time from the end of one run to the start of the next, at least one millisecond
     * @return the new options
     */
    public static JobOptions fixedDelay(Duration delay) {
        return cron("@every " + Durations.format(delay) + ScheduleSyntax.AFTER_RUN);
    }

    /**
     * Returns a copy of these options that triggers the job first at the given time, and then by its schedule.
     *
     * @param time the time of the first trigger
     * @return the new options
     */
    public JobOptions startingAt(Instant time) {
        return new JobOptions(schedule, time.toString(), ttl, repeats, failurePolicy);
    }

    /**
     * Returns a copy of these options that lets the job expire.
     *
     * @param end the time after which the job is no longer triggered
     * @return the new options
     */
    public JobOptions until(Instant end) {
        return new JobOptions(schedule, dueTime, end.toString(), repeats, failurePolicy);
    }

    /**
     * Returns a copy of these options that limits the number of triggers.
     *
     * @param times the total number of triggers, including the first
     * @return the new options
     */
    public JobOptions withRepeats(int times) {
        return new JobOptions(schedule, dueTime, ttl, times, failurePolicy);
    }

    /**
     * Returns a copy of these options with another policy for failed triggers.
     *
     * @param policy whether and how often a failed trigger is retried
     * @return the new options
     */
    public JobOptions withFailurePolicy(FailurePolicy policy) {
        return new JobOptions(schedule, dueTime, ttl, repeats, policy);
    }
}
