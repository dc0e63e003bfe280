package dev.inlay.internal.schedule;

import java.time.LocalDate;
import java.util.BitSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The two day fields of a {@link SpringCron}. Each item of a list becomes a condition on a date. */
final class SpringCronDays {

    private static final Pattern BEFORE_LAST = Pattern.compile("L(?:-(0?[1-9]\\d?))?");
    private static final Pattern WORKDAY = Pattern.compile("(\\d+)W");
    private static final Pattern OCCURRENCE = Pattern.compile("(\\w+)(?:L|#([1-5]))");
    private static final int WEEK = 7;

    private SpringCronDays() {}

    /** @throws IllegalArgumentException if a field is invalid */
    static Predicate<LocalDate> parse(String daysOfMonth, String daysOfWeek) {
        return anyOf(daysOfMonth, SpringCronDays::dayOfMonth).and(anyOf(daysOfWeek, SpringCronDays::dayOfWeek));
    }

    private static Predicate<LocalDate> anyOf(String list, Function<String, Predicate<LocalDate>> item) {
        return Stream.of(list.replace('?', '*').split(",", -1))
                .distinct()
                .map(item)
                .reduce(Predicate::or)
                .orElseThrow();
    }

    private static Predicate<LocalDate> dayOfMonth(String item) {
        Matcher beforeLast = BEFORE_LAST.matcher(item);
        Matcher workday = WORKDAY.matcher(item);
        if (beforeLast.matches()) {
            int distance = beforeLast.group(1) == null ? 0 : Integer.parseInt(beforeLast.group(1));
            return date -> daysLeft(date) == distance;
        } else if (item.equals("LW")) {
            return date -> switch (date.getDayOfWeek()) {
                case SATURDAY, SUNDAY -> false;
                case FRIDAY -> daysLeft(date) <= 2;
                default -> daysLeft(date) == 0;
            };
        } else if (workday.matches()) {
            int day = CronField.DAY_OF_MONTH.springValue(workday.group(1));
            return date -> day <= date.lengthOfMonth() && date.getDayOfMonth() == workdayNear(date.withDayOfMonth(day));
        }
        BitSet days = CronField.DAY_OF_MONTH.springValues(item);
        return date -> days.get(date.getDayOfMonth());
    }

    /** Is past the end of a month that ends on this Sunday. Spring leaves such a month out, too. */
    private static int workdayNear(LocalDate date) {
        int day = date.getDayOfMonth();
        return switch (date.getDayOfWeek()) {
            case SATURDAY -> day == 1 ? 3 : day - 1;
            case SUNDAY -> day + 1;
            default -> day;
        };
    }

    private static Predicate<LocalDate> dayOfWeek(String item) {
        Matcher occurrence = OCCURRENCE.matcher(item);
        boolean isOccurrence = occurrence.matches();
        BitSet days = CronField.DAY_OF_WEEK.springValues(isOccurrence ? occurrence.group(1) : item);
        Predicate<LocalDate> weekday = date -> days.get(date.getDayOfWeek().getValue())
                || days.get(date.getDayOfWeek().getValue() % WEEK);
        if (!isOccurrence) {
            return weekday;
        } else if (occurrence.group(2) == null) {
            return weekday.and(date -> daysLeft(date) < WEEK);
        }
        int earlier = Integer.parseInt(occurrence.group(2)) - 1;
        return weekday.and(date -> (date.getDayOfMonth() - 1) / WEEK == earlier);
    }

    private static int daysLeft(LocalDate date) {
        return date.lengthOfMonth() - date.getDayOfMonth();
    }
}
