package dev.inlay.internal.schedule;

import dev.inlay.internal.support.ScheduleSyntax;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * When a job, reminder or timer is due. It keeps no progress: whoever triggers it remembers the previous due time and the
 * number of triggers. Created again with the same arguments, it gives the same times, so a job continues after a restart.
 *
 * <p>Immutable.
 */
public final class TriggerTimes {

    /** In characters, of a schedule or a time. Error messages quote them, and must fit into the metadata of gRPC. */
    private static final int MAX_LENGTH = 1024;

    /** The longest that Go's format can express. */
    private static final Duration MAX_RETRY_INTERVAL = Duration.ofNanos(Long.MAX_VALUE);

    private final @Nullable Instant first;
    private final Rhythm rhythm;
    private final Instant last;
    private final int repeats;

    private TriggerTimes(@Nullable Instant first, Rhythm rhythm, Instant last, @Nullable Integer repeats) {
        this.first = first;
        this.rhythm = rhythm;
        this.last = last;
        this.repeats = repeats == null ? Integer.MAX_VALUE : repeats;
    }

    /**
     * Checks the limits of a job that is being registered. {@link #of} does not, because it also reads jobs that were stored before
     * there were limits.
     *
     * @throws IllegalArgumentException if the job is past a limit; the message says which
     */
    public static void checkLimits(JobSpec job) {
        checkLength("the schedule", job.schedule());
        checkLength("the due time", job.dueTime());
        checkLength("the TTL", job.ttl());
        Duration period = job.schedule() == null ? null : periodOf(job.schedule());
        if (period != null) {
            RepeatedPeriod.checkRate(period, job.repeats());
        }
        if (job.failurePolicy() instanceof FailurePolicy.Constant retry) {
            check(
                    !retry.interval().isNegative() && retry.interval().compareTo(MAX_RETRY_INTERVAL) <= 0,
                    "the interval of the failure policy is " + retry.interval() + " (expected: zero to 292 years)");
        }
    }

    static void checkLength(String name, @Nullable String text) {
        if (text != null && text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    name + " has " + text.length() + " characters (expected: at most " + MAX_LENGTH + ")");
        }
    }

    /**
     * The times of a job. Its first one is the due time; without a due time, the first of its schedule after {@code now}.
     *
     * @param schedule a cron expression with seconds, {@code @every 5m} or {@code @daily}; null or empty to trigger once
     * @param dueTime a point in time (RFC 3339), or a duration from {@code now} (as {@code 30s} or {@code P1D}); null or empty
     *     for none
     * @param ttl when the job expires, in the same formats; a duration counts from the due time
     * @param repeats how often the job is triggered; null for no limit
     * @param now when the job was created
     * @param zone the time zone of a cron expression that does not name one
     * @throws IllegalArgumentException if an argument is invalid, or they do not go together; the message says why
     */
    public static TriggerTimes of(
            @Nullable String schedule,
            @Nullable String dueTime,
            @Nullable String ttl,
            @Nullable Integer repeats,
            Instant now,
            ZoneId zone) {
        boolean isRepeated = isPresent(schedule);
        boolean hasDueTime = isPresent(dueTime);
        check(isRepeated || hasDueTime, "a job must have a schedule or a due time");
        check(isRepeated || repeats == null || repeats <= 1, "a job must have a schedule to repeat");
        check(isRepeated || !isPresent(ttl), "a job must have a schedule to have a TTL");
        check(repeats == null || repeats >= 1, "repeats is " + repeats + " (expected: at least 1)");

        Rhythm rhythm = rhythm(schedule, zone);
        if (repeats == null && hasNoPause(schedule)) {
            // Only stored jobs get here. They would be triggered without a pause and without an end.
            repeats = 1;
        }
        Instant start = pointInTime("due time", dueTime, now, now);
        Instant last = pointInTime("TTL", ttl, start, Instant.MAX);
        if (hasDueTime) {
            check(!start.isAfter(last), "the TTL '" + ttl + "' is before the due time '" + dueTime + "'");
            return new TriggerTimes(start, rhythm, last, repeats);
        }
        Instant first = rhythm.after(now, now);
        if (first == null) {
            throw new IllegalArgumentException("no date matches the schedule '" + schedule + "'");
        }
        return new TriggerTimes(notAfter(last, first), rhythm, last, repeats);
    }

    /**
     * The times of an actor's timer. Its first one is the due time, or {@code now} without one.
     *
     * @param dueTime as for {@link #of}
     * @param period a duration, optionally with repetitions: {@code 5s}, {@code P1D}, {@code R3/PT10M}; null or empty to
     *     trigger once
     * @param ttl as for {@link #of}; the timer is not triggered at this time or later
     * @param now when the timer was created
     * @throws IllegalArgumentException if an argument is invalid, or the timer has already expired
     */
    public static TriggerTimes ofPeriod(
            @Nullable String dueTime, @Nullable String period, @Nullable String ttl, Instant now) {
        checkLength("the due time", dueTime);
        checkLength("the TTL", ttl);
        Instant due = pointInTime("due time", dueTime, now, now);
        Rhythm rhythm = Rhythm.ONCE;
        Integer repeats = null;
        if (period != null && !period.isEmpty()) {
            RepeatedPeriod parsed = RepeatedPeriod.parse(period);
            repeats = parsed.repeats();
            check(repeats == null || repeats > 0, "the period '" + period + "' has zero repetitions");
            rhythm = parsed.span().isZero() ? Rhythm.ONCE : Rhythm.every(parsed.span());
        }
        Instant expiry = pointInTime("TTL", ttl, due, Instant.MAX);
        check(
                !now.isAfter(expiry) && !due.isAfter(expiry),
                "it has already expired: due time " + due + ", TTL '" + ttl + "'");
        Instant last = expiry.minusNanos(1);
        return new TriggerTimes(notAfter(last, due), rhythm, last, repeats);
    }

    /**
     * When a job expires; null for never. The arguments are those of {@link #of}.
     *
     * @throws IllegalArgumentException if an argument is invalid
     */
    public static @Nullable Instant expiry(@Nullable String dueTime, @Nullable String ttl, Instant created) {
        return isPresent(ttl)
                ? pointInTime("TTL", ttl, pointInTime("due time", dueTime, created, created), Instant.MAX)
                : null;
    }

    /** The first due time; null if the job expires before it. It can be in the past: the job is then due at once. */
    public @Nullable Instant first() {
        return first;
    }

    /**
     * The due time after another one.
     *
     * @param previous the previous due time
     * @param triggered how often the job has been triggered until then
     * @return null if that was the last one
     */
    public @Nullable Instant next(Instant previous, int triggered) {
        return nextAfter(previous, triggered, previous);
    }

    /**
     * The due time after a trigger that may have been late. One trigger stands for all due times that had passed when it
     * happened; later ones follow in the rhythm of the schedule.
     *
     * @param previous the previous due time
     * @param triggered how often the job has been triggered until then; due times without a trigger of their own do not count
     * @param triggeredAt when the latest trigger began. Due times since then still need a trigger, so the result can be in the
     *     past if the trigger took longer than the period
     * @return null if that was the last one
     */
    public @Nullable Instant nextAfter(Instant previous, int triggered, Instant triggeredAt) {
        if (triggered >= repeats) {
            return null;
        }
        Instant next = rhythm.after(previous, triggeredAt);
        return next == null ? null : notAfter(last, next);
    }

    /** As {@link #nextAfter}, but a fixed delay and Spring's cron count from the end of the trigger. */
    public @Nullable Instant nextAfterRun(Instant previous, int triggered, Instant began, Instant ended) {
        return nextAfter(previous, triggered, rhythm.countsFromEnd() ? ended : began);
    }

    private static @Nullable Instant notAfter(Instant last, Instant time) {
        return time.isAfter(last) ? null : time;
    }

    private static Instant pointInTime(String name, @Nullable String text, Instant start, Instant defaultTime) {
        return text == null || text.isEmpty() ? defaultTime : TimeSpan.pointInTime(name, text, start);
    }

    private static Rhythm rhythm(@Nullable String schedule, ZoneId zone) {
        if (schedule == null || schedule.isEmpty()) {
            return Rhythm.ONCE;
        }
        Duration period = periodOf(schedule);
        if (period == null) {
            return CronSchedule.parse(schedule, zone);
        }
        return schedule.endsWith(ScheduleSyntax.AFTER_RUN) ? new Rhythm.FixedDelay(period) : Rhythm.every(period);
    }

    /** Of a fixed rate or a fixed delay; null for other schedules. */
    private static @Nullable Duration periodOf(String schedule) {
        int suffix = schedule.endsWith(ScheduleSyntax.AFTER_RUN) ? ScheduleSyntax.AFTER_RUN.length() : 0;
        return RepeatedPeriod.ofSchedule(schedule.substring(0, schedule.length() - suffix));
    }

    private static boolean hasNoPause(@Nullable String schedule) {
        Duration period = schedule == null ? null : periodOf(schedule);
        return period != null && (period.isZero() || period.isNegative());
    }

    private static boolean isPresent(@Nullable String text) {
        return text != null && !text.isEmpty();
    }

    private static void check(boolean valid, String message) {
        if (!valid) {
            throw new IllegalArgumentException(message);
        }
    }
}
