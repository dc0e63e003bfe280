package dev.inlay.internal.schedule;

import dev.inlay.internal.support.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A duration that may have months and days, which are added in UTC. A date that the month does not have counts on into the
 * next month: one month after January 31 is March 3.
 */
record TimeSpan(int months, int days, Duration time) {

    private static final Pattern ISO =
            Pattern.compile("P(?=.)(?:(\\d{1,4})Y)?(?:(\\d{1,5})M)?(?:(\\d{1,6})W)?(?:(\\d{1,7})D)?"
                    + "(?:T(?:(\\d{1,9})H)?(?:(\\d{1,9})M)?(?:(\\d{1,9})S)?)?");

    private static final Pattern DATE = Pattern.compile("\\d{4}-.*");

    /** The due time of most tasks, which is not worth four regular expressions. */
    private static final String AT_ONCE = "0s";

    boolean hasDate() {
        return months != 0 || days != 0;
    }

    boolean isZero() {
        return !hasDate() && time.isZero();
    }

    Instant addTo(Instant start) {
        if (!hasDate()) {
            return start.plus(time);
        }
        OffsetDateTime from = start.atOffset(ZoneOffset.UTC);
        LocalDate date =
                from.toLocalDate().withDayOfMonth(1).plusMonths(months).plusDays(from.getDayOfMonth() - 1L + days);
        return date.atTime(from.toLocalTime()).toInstant(ZoneOffset.UTC).plus(time);
    }

    /**
     * Reads a duration in ISO 8601 or Go's format: {@code P1DT12H}, {@code 1h30m}.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    static TimeSpan parse(String text) {
        Matcher iso = ISO.matcher(text);
        if (!iso.matches()) {
            return new TimeSpan(0, 0, Durations.parse(text));
        }
        Duration time = Duration.ofHours(number(iso.group(5)))
                .plusMinutes(number(iso.group(6)))
                .plusSeconds(number(iso.group(7)));
        return new TimeSpan(
                12 * number(iso.group(1)) + number(iso.group(2)),
                7 * number(iso.group(3)) + number(iso.group(4)),
                time);
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /**
     * Reads a point in time: RFC 3339, or a duration from {@code start}.
     *
     * @param name what the text is, for the message of the exception
     * @throws IllegalArgumentException if the text has another format
     */
    static Instant pointInTime(String name, String text, Instant start) {
        if (text.equals(AT_ONCE)) {
            return start;
        }
        try {
            return DATE.matcher(text).matches()
                    ? OffsetDateTime.parse(text).toInstant()
                    : parse(text).addTo(start);
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    name + " '" + text + "' is neither a duration, as 30s or P1D, nor a point in time, as "
                            + "2030-01-31T08:00:00Z (expected: at most 292 years in hours, or a year up to 9999)",
                    e);
        }
    }
}
