package dev.inlay.internal.schedule;

import dev.inlay.internal.support.ScheduleSyntax;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How the due times of a cron expression differ between Dapr's meaning and Spring's. */
public enum CronDifference {
    /** Also if only one of them accepts the expression. */
    NONE,
    DAYS,
    /** Only when the clocks are changed. */
    CLOCK_CHANGE;

    /** Fixed, so that all instances come to the same result. */
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private static final int DAYS_COMPARED = 60;
    private static final Pattern ZONE = Pattern.compile("TZ=(\\S+)");

    /** @param cron may name another zone than {@code defaultZone} */
    public static CronDifference of(String cron, ZoneId defaultZone) {
        TriggerTimes dapr;
        TriggerTimes spring;
        try {
            // With a due time, an expression that matches no date is accepted.
            dapr = TriggerTimes.of(cron, "0s", null, null, START, defaultZone);
            spring = TriggerTimes.of(ScheduleSyntax.SPRING + cron, "0s", null, null, START, defaultZone);
        } catch (IllegalArgumentException e) {
            return NONE;
        }
        Matcher named = ZONE.matcher(cron);
        ZoneId zone = named.find() ? ZoneId.of(named.group(1)) : defaultZone;
        if (!days(dapr, zone).equals(days(spring, zone))) {
            return DAYS;
        }
        return aroundClockChanges(dapr, zone).equals(aroundClockChanges(spring, zone)) ? NONE : CLOCK_CHANGE;
    }

    private static List<LocalDate> days(TriggerTimes times, ZoneId zone) {
        List<LocalDate> days = new ArrayList<>();
        Instant due = times.next(START, 0);
        while (due != null && days.size() < DAYS_COMPARED) {
            LocalDate day = LocalDate.ofInstant(due, zone);
            days.add(day);
            due = times.next(day.plusDays(1).atStartOfDay(zone).toInstant().minusSeconds(1), 0);
        }
        return days;
    }

    /** Pairs of consecutive due times from the hour before each of the two changes of a year. */
    private static List<@Nullable Instant> aroundClockChanges(TriggerTimes times, ZoneId zone) {
        List<@Nullable Instant> due = new ArrayList<>();
        ZoneOffsetTransition change = zone.getRules().nextTransition(START);
        for (int i = 0; i < 2 && change != null; i++) {
            for (int minutes : List.of(60, 30, 0)) {
                Instant first = times.next(
                        change.getInstant().minus(Duration.ofMinutes(minutes)).minusSeconds(1), 0);
                due.add(first);
                due.add(first == null ? null : times.next(first, 0));
            }
            change = zone.getRules().nextTransition(change.getInstant());
        }
        return due;
    }
}
