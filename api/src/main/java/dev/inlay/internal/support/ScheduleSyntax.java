package dev.inlay.internal.support;

import java.util.regex.Pattern;

/** What Inlay adds to the schedules of Dapr. The texts are stored. */
public final class ScheduleSyntax {

    /** Before a cron expression and its zone, gives it Spring's meaning. */
    public static final String SPRING = "@spring ";

    /** After {@code @every 5m}, makes the period a fixed delay. */
    public static final String AFTER_RUN = " after each run";

    private static final Pattern SPRING_DAY_OF_MONTH = Pattern.compile("(?i)[LW]");
    private static final Pattern SPRING_DAY_OF_WEEK = Pattern.compile("(?i)[L#]|(^|[,-])7\\b");

    private ScheduleSyntax() {}

    /** Whether Dapr's scheduler refuses it. */
    public static boolean isExtended(String schedule) {
        return schedule.startsWith(SPRING) || schedule.endsWith(AFTER_RUN) || hasSpringDays(schedule);
    }

    /** Whether a cron expression has L, W or #, or 7 for Sunday. */
    public static boolean hasSpringDays(String schedule) {
        String[] fields = schedule.strip().split("\\s+", -1);
        return fields.length >= 6
                && (SPRING_DAY_OF_MONTH.matcher(fields[fields.length - 3]).find()
                        || SPRING_DAY_OF_WEEK.matcher(fields[fields.length - 1]).find());
    }

    public static String withoutSpring(String schedule) {
        return schedule.startsWith(SPRING) ? schedule.substring(SPRING.length()) : schedule;
    }
}
