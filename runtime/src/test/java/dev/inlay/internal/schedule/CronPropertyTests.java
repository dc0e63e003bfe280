package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;
import org.jspecify.annotations.Nullable;

/** Compares the times of random cron expressions with those that a search through the calendar finds. */
class CronPropertyTests {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final long FOUR_YEARS_IN_MILLIS = 4 * 365 * 86_400_000L;

    /** The text of a field, with the values that it means. */
    record Field(String text, Set<Integer> values, boolean isStar) {}

    @Property(seed = "1")
    void theNextTimeIsTheFirstThatMatches(
            @ForAll("expressions") List<Field> fields, @ForAll @LongRange(max = FOUR_YEARS_IN_MILLIS) long millis) {
        String text = fields.stream().map(Field::text).collect(Collectors.joining(" "));
        Rhythm schedule = CronSchedule.parse(text, ZoneOffset.UTC);

        Instant time = START.plusMillis(millis);
        for (int i = 0; i < 3 && time != null; i++) {
            Instant expected = search(fields, time);
            assertThat(schedule.after(time, time)).as("%s after %s", text, time).isEqualTo(expected);
            time = expected;
        }
    }

    /** A time that is not later would be due again and again. */
    @Property(seed = "1")
    void timesAdvanceAndMatchAcrossChangesOfTheClock(
            @ForAll("expressions") List<Field> fields,
            @ForAll("zones") ZoneId zone,
            @ForAll boolean isSecondChange,
            @ForAll @LongRange(min = -7200, max = 7200) long seconds) {
        String text = fields.stream().limit(3).map(Field::text).collect(Collectors.joining(" ", "", " * * *"));
        Rhythm schedule = CronSchedule.parse(text, zone);
        Instant change = zone.getRules().nextTransition(START).getInstant();
        if (isSecondChange) {
            change = zone.getRules().nextTransition(change).getInstant();
        }
        Instant time = change.plusSeconds(seconds);

        Instant next = schedule.after(time, time);

        assertThat(next).as("%s after %s", text, time).isAfter(time).isBefore(time.plus(Duration.ofHours(50)));
        LocalTime local = LocalTime.ofInstant(next, zone);
        assertThat(fields.get(0).values()).as(text).contains(local.getSecond());
        assertThat(fields.get(1).values()).as(text).contains(local.getMinute());
        assertThat(fields.get(2).values()).as(text).contains(local.getHour());
    }

    @Provide
    Arbitrary<ZoneId> zones() {
        return Arbitraries.of("Europe/Berlin", "America/New_York", "America/Havana", "Australia/Lord_Howe")
                .map(ZoneId::of);
    }

    private static @Nullable Instant search(List<Field> fields, Instant after) {
        LocalDate first = LocalDate.ofInstant(after, ZoneOffset.UTC);
        for (LocalDate day = first; day.getYear() < first.getYear() + 9; day = day.plusDays(1)) {
            if (!matches(fields, day)) {
                continue;
            }
            for (int hour : fields.get(2).values()) {
                for (int minute : fields.get(1).values()) {
                    for (int second : fields.get(0).values()) {
                        Instant time =
                                day.atTime(LocalTime.of(hour, minute, second)).toInstant(ZoneOffset.UTC);
                        if (time.isAfter(after)) {
                            return time;
                        }
                    }
                }
            }
        }
        return null;
    }

    private static boolean matches(List<Field> fields, LocalDate day) {
        boolean ofMonth = fields.get(3).values().contains(day.getDayOfMonth());
        boolean ofWeek = fields.get(5).values().contains(day.getDayOfWeek().getValue() % 7);
        boolean needsBoth = fields.get(3).isStar() || fields.get(5).isStar();
        return fields.get(4).values().contains(day.getMonthValue())
                && (needsBoth ? ofMonth && ofWeek : ofMonth || ofWeek);
    }

    @Provide
    Arbitrary<List<Field>> expressions() {
        return Combinators.combine(
                        List.of(field(0, 59), field(0, 59), field(0, 23), field(1, 31), field(1, 12), field(0, 6)))
                .as(List::copyOf);
    }

    private static Arbitrary<Field> field(int min, int max) {
        Arbitrary<Integer> value = Arbitraries.integers().between(min, max);
        Arbitrary<Field> item = Combinators.combine(
                        Arbitraries.integers().between(0, 6),
                        value,
                        value,
                        Arbitraries.integers().between(1, max + 2))
                .as((form, from, to, step) -> switch (form) {
                    case 0 -> new Field("*", values(min, max, 1, min, max), true);
                    case 1 -> new Field("?", values(min, max, 1, min, max), true);
                    case 2 -> new Field("*/" + step, values(min, max, step, min, max), step == 1);
                    case 3 -> new Field(from + "/" + step, values(from, max, step, min, max), false);
                    case 4 -> new Field(from + "-" + to, values(from, to, 1, min, max), false);
                    case 5 -> new Field(from + "-" + to + "/" + step, values(from, to, step, min, max), false);
                    default -> new Field(from.toString(), Set.of(from), false);
                });
        return item.list()
                .ofMinSize(1)
                .ofMaxSize(2)
                .map(items -> new Field(
                        items.stream().map(Field::text).collect(Collectors.joining(",")),
                        items.stream()
                                .flatMap(one -> one.values().stream())
                                .collect(Collectors.toCollection(TreeSet::new)),
                        items.stream().anyMatch(Field::isStar)));
    }

    private static SortedSet<Integer> values(int from, int to, int step, int min, int max) {
        SortedSet<Integer> values = new TreeSet<>();
        int value = from;
        for (int count = 0; ; count++) {
            if (count % step == 0) {
                values.add(value);
            }
            if (value == to) {
                return values;
            }
            value = value == max ? min : value + 1;
        }
    }
}
