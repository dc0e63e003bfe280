package dev.inlay.internal.schedule;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of the job that an actor's reminder is.
 *
 * @param schedule for {@link JobSpec#schedule()}; null if the reminder is triggered once
 * @param repeats for {@link JobSpec#repeats()}
 */
public record ReminderSchedule(
        @Nullable String schedule, @Nullable Integer repeats) {

    /**
     * Converts the period of a reminder. As for Dapr, {@code R0} stands for no limit, and days, weeks, months and years are
     * not supported. A period of zero without a number of repetitions triggers once, as that of a timer does.
     *
     * @param period a duration, optionally with repetitions, as {@code 5s} or {@code R3/PT10M}; empty or null to trigger once
     * @throws IllegalArgumentException if the period is invalid or not supported
     */
    public static ReminderSchedule ofPeriod(@Nullable String period) {
        if (period == null || period.isEmpty()) {
            return new ReminderSchedule(null, null);
        }
        RepeatedPeriod parsed = RepeatedPeriod.parse(period);
        if (parsed.span().hasDate()) {
            throw new IllegalArgumentException("unsupported period format: " + period
                    + " (a reminder's period has only hours, minutes and seconds, as PT24H)");
        }
        Integer repeats = parsed.repeats();
        if (repeats != null && repeats > 0) {
            return new ReminderSchedule(parsed.toSchedule(), repeats);
        }
        return new ReminderSchedule(parsed.toSchedule(), parsed.span().isZero() ? 1 : null);
    }

    /**
     * The period of a reminder, in a form that {@link #ofPeriod} reads; null if it is triggered once. That is its schedule, as in
     * Dapr, unless the number of repetitions would be lost.
     */
    public static @Nullable String periodOf(JobSpec reminder) {
        String schedule = reminder.schedule();
        Duration period = schedule == null ? null : RepeatedPeriod.ofSchedule(schedule);
        if (period == null || reminder.repeats() == null || period.isNegative() || period.getNano() != 0) {
            return schedule;
        }
        return "R" + reminder.repeats() + "/" + period;
    }
}
