package dev.inlay.internal.schedule;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The period of an actor's timer or reminder: a duration, optionally with a number of repetitions, as {@code 5s},
 * {@code P1D} or {@code R3/PT10M}; or {@code @every 5s}, which is what the API returns for a reminder.
 *
 * @param repeats how often it is triggered; null for no limit
 */
record RepeatedPeriod(TimeSpan span, @Nullable Integer repeats) {

    private static final Pattern REPETITIONS = Pattern.compile("R(\\d{1,9})(?:/(P.*)?)?");
    private static final Pattern EVERY = Pattern.compile("@every\\s+(.*)");
    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final TimeSpan ZERO = TimeSpan.parse("0s");

    /** @throws IllegalArgumentException if the text has another format, or the period is too short */
    static RepeatedPeriod parse(String text) {
        TriggerTimes.checkLength("the period", text);
        RepeatedPeriod period = read(text);
        if (!period.span.hasDate() && !period.span.isZero()) {
            checkRate(period.span.time(), period.repeats);
        }
        return period;
    }

    private static RepeatedPeriod read(String text) {
        Duration every = ofSchedule(text);
        if (every != null) {
            return new RepeatedPeriod(new TimeSpan(0, 0, every), null);
        }
        Matcher repetitions = REPETITIONS.matcher(text);
        try {
            if (!repetitions.matches()) {
                return new RepeatedPeriod(TimeSpan.parse(text), null);
            }
            String period = repetitions.group(2);
            return new RepeatedPeriod(
                    period == null ? ZERO : TimeSpan.parse(period), Integer.valueOf(repetitions.group(1)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "unsupported period format: " + text + " (expected: a duration as 5s or PT10M, or with repetitions "
                            + "R3/PT10M)",
                    e);
        }
    }

    /**
     * The period of a schedule such as {@code @every 5m}; null for other schedules.
     *
     * @throws IllegalArgumentException if it is not a duration
     */
    static @Nullable Duration ofSchedule(String schedule) {
        Matcher every = EVERY.matcher(schedule.strip());
        try {
            return every.matches() ? Durations.parse(every.group(1)) : null;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + schedule + "' is not a valid schedule: " + e.getMessage(), e);
        }
    }

    /** Rejects a negative period, and one that would trigger without a pause and without an end. */
    static void checkRate(Duration period, @Nullable Integer repeats) {
        if (period.isNegative() || (repeats == null && period.compareTo(SHORTEST) < 0)) {
            throw new IllegalArgumentException(
                    "the period is " + Durations.format(period) + " (expected: at least 1ms)");
        }
    }

    /** The schedule of a job that is triggered with this period. */
    String toSchedule() {
        return "@every " + Durations.format(span.time());
    }
}
