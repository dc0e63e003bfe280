package dev.inlay.internal.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cron expression with the syntax and the meaning that it has in Spring, except when the clocks change. Unless it is due in every hour,
 * it is due once for a local time that occurs twice, and at the change for one that is left out.
 */
record SpringCron(BitSet seconds, BitSet minutes, BitSet hours, Predicate<LocalDate> days, ZoneId zone)
        implements Rhythm {

    /** The 29th of February falls on each day of the week within 40 years. */
    private static final Duration HORIZON = Duration.ofDays(41 * 366L);

    /** @throws IllegalArgumentException if it is invalid; the message says why */
    static SpringCron parse(String expression, ZoneId zone) {
        String[] fields = withoutShortcut(expression.toUpperCase(Locale.ROOT)).split("\\s+", -1);
        if (fields.length != CronField.values().length) {
            throw new IllegalArgumentException("it has " + fields.length + " fields");
        }
        BitSet months = CronField.MONTH.springValues(fields[4]);
        Predicate<LocalDate> days = SpringCronDays.parse(fields[3], fields[5]);
        return new SpringCron(
                CronField.SECOND.springValues(fields[0]),
                CronField.MINUTE.springValues(fields[1]),
                CronField.HOUR.springValues(fields[2]),
                date -> months.get(date.getMonthValue()) && days.test(date),
                zone);
    }

    private static String withoutShortcut(String expression) {
        return switch (expression) {
            case "@HOURLY" -> "0 0 * * * *";
            case "@DAILY", "@MIDNIGHT" -> "0 0 0 * * *";
            case "@WEEKLY" -> "0 0 0 * * SUN";
            case "@MONTHLY" -> "0 0 0 1 * *";
            case "@YEARLY", "@ANNUALLY" -> "0 0 0 1 JAN *";
            default -> expression;
        };
    }

    @Override
    public boolean countsFromEnd() {
        return true;
    }

    /** Searches one period with a constant offset after the other. */
    @Override
    public @Nullable Instant after(Instant previous, Instant covered) {
        Instant from = (covered.isAfter(previous) ? covered : previous)
                .truncatedTo(ChronoUnit.SECONDS)
                .plusSeconds(1);
        Instant horizon = from.plus(HORIZON);
        while (from.isBefore(horizon)) {
            ZoneOffsetTransition latest = zone.getRules().previousTransition(from.plusSeconds(1));
            if (latest != null && latest.getInstant().equals(from) && leavesOutDueTime(latest)) {
                return from;
            }
            ZoneOffset offset = zone.getRules().getOffset(from);
            ZoneOffsetTransition change = zone.getRules().nextTransition(from);
            Instant until = change == null ? horizon : change.getInstant();
            LocalDateTime found =
                    firstBetween(LocalDateTime.ofInstant(from, offset), LocalDateTime.ofInstant(until, offset));
            if (found != null && namesHours() && !found.atZone(zone).getOffset().equals(offset)) {
                // The time has occurred before, with the earlier offset.
                until = found.toInstant(offset).plusSeconds(1);
            } else if (found != null) {
                return found.toInstant(offset);
            }
            from = until;
        }
        return null;
    }

    private boolean leavesOutDueTime(ZoneOffsetTransition change) {
        return namesHours() && firstBetween(change.getDateTimeBefore(), change.getDateTimeAfter()) != null;
    }

    private boolean namesHours() {
        return hours.cardinality() < 24;
    }

    private @Nullable LocalDateTime firstBetween(LocalDateTime from, LocalDateTime until) {
        LocalDateTime time = from;
        while (time.isBefore(until)) {
            ChronoUnit wrong = largestMismatch(time);
            if (wrong == null) {
                return time;
            }
            time = time.truncatedTo(wrong).plus(1, wrong);
        }
        return null;
    }

    private @Nullable ChronoUnit largestMismatch(LocalDateTime time) {
        if (!days.test(time.toLocalDate())) {
            return ChronoUnit.DAYS;
        } else if (!hours.get(time.getHour())) {
            return ChronoUnit.HOURS;
        } else if (!minutes.get(time.getMinute())) {
            return ChronoUnit.MINUTES;
        }
        return seconds.get(time.getSecond()) ? null : ChronoUnit.SECONDS;
    }
}
