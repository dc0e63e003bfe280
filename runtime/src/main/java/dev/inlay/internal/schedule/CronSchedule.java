package dev.inlay.internal.schedule;

import com.cronutils.model.Cron;
import com.cronutils.model.definition.CronDefinition;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.inlay.internal.support.ScheduleSyntax;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A cron expression in the dialect of Dapr: six fields from second to day of week, or {@code @daily} and similar names, and before
 * them optionally a time zone, as {@code TZ=Europe/Berlin}. If day of month and day of week are both restricted, a day needs to match
 * only one of them. A range can wrap around, as {@code 22-2} or {@code FRI-MON}.
 *
 * <p>Local times that a change to summer time leaves out are skipped.
 */
record CronSchedule(ExecutionTime times, ZoneId zone) implements Rhythm {

    private static final Pattern WITH_ZONE = Pattern.compile("(?:CRON_)?TZ=(\\S*)\\s+(.*)");

    private static final String EXPECTED =
            " (expected: second, minute, hour, day of month, month and day of week, as 0 30 8 * * MON-FRI; or @every 5m, @hourly, "
                    + "@daily, @weekly, @monthly, @yearly)";

    private static final CronDefinition DIALECT = CronDefinitionBuilder.defineCron()
            .withSeconds()
            .and()
            .withMinutes()
            .and()
            .withHours()
            .and()
            .withDayOfMonth()
            .and()
            .withMonth()
            .and()
            .withDayOfWeek()
            .withValidRange(0, 6)
            .withMondayDoWValue(1)
            .and()
            .withSupportedNicknameHourly()
            .withSupportedNicknameDaily()
            .withSupportedNicknameMidnight()
            .withSupportedNicknameWeekly()
            .withSupportedNicknameMonthly()
            .withSupportedNicknameYearly()
            .withSupportedNicknameAnnually()
            .instance();

    /**
     * Reads a cron expression. It is a {@link SpringCron} if it says so, or has days that only that dialect allows.
     *
     * @param defaultZone the time zone unless the expression names one
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    static Rhythm parse(String text, ZoneId defaultZone) {
        String plain = ScheduleSyntax.withoutSpring(text).strip();
        Matcher withZone = WITH_ZONE.matcher(plain);
        boolean hasZone = withZone.matches();
        String expression = hasZone ? withZone.group(2).strip() : plain;
        try {
            ZoneId zone = hasZone ? ZoneId.of(withZone.group(1)) : defaultZone;
            if (text.startsWith(ScheduleSyntax.SPRING) || ScheduleSyntax.hasSpringDays(expression)) {
                return SpringCron.parse(expression, zone);
            }
            // Both mean any day, but the library knows the question mark only in dialects that require it.
            Cron cron = new CronParser(DIALECT).parse(CronField.expandAll(expression.replace('?', '*')));
            return new CronSchedule(ExecutionTime.forCron(cron), zone);
        } catch (RuntimeException e) {
            // The cause, if there is one, names the value.
            Throwable reason = e.getCause() == null ? e : e.getCause();
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid schedule: " + reason.getMessage() + EXPECTED, e);
        }
    }

    @Override
    public @Nullable Instant after(Instant previous, Instant covered) {
        Instant start = covered.isAfter(previous) ? covered : previous;
        // The library would carry the fraction of a second over into the result.
        return times.nextExecution(start.truncatedTo(ChronoUnit.SECONDS).atZone(zone))
                .map(ZonedDateTime::toInstant)
                .orElse(null);
    }
}
