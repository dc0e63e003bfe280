package dev.inlay.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.schedule.CronDifference;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.job.JobOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.scheduling.support.CronExpression;

/** Compares the due times with those of Spring's {@link CronExpression}. */
class SpringCronTests {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private final Random random = new Random(Long.getLong("inlay.seed", 1));

    @Test
    void anyExpressionIsDueWhenItIsInSpring() {
        for (int i = 0; i < 2000; i++) {
            String cron = String.join(
                    " ",
                    oneOf("0", list(0, 59)),
                    oneOf("0", list(0, 59)),
                    oneOf("9", list(0, 23)),
                    dayOfMonth(),
                    oneOf("*", "*", "feb", "MAR-OCT/2", list(1, 12)),
                    dayOfWeek());
            compare(
                    cron,
                    START.plusMillis(random.nextLong(Duration.ofDays(3000).toMillis()))
                            .atZone(ZoneId.of(oneOf("UTC", "Asia/Kolkata"))));
        }
    }

    @Test
    void a_daily_time_is_due_once_a_day_and_an_hourly_one_as_in_spring_when_the_clocks_change() {
        for (int i = 0; i < 1000; i++) {
            ZoneId zone = ZoneId.of(oneOf("Europe/Berlin", "America/New_York", "Australia/Sydney", "Europe/London"));
            ZonedDateTime change = zone.getRules()
                    .nextTransition(START.plus(Duration.ofDays(random.nextInt(3000))))
                    .getInstant()
                    .atZone(zone);
            compare(
                    "0 " + oneOf("0", "30", "*/20") + " * * * " + oneOf("*", "SUN"),
                    change.plusSeconds(random.nextInt(-15_000, 4000)));

            String daily = "0 " + oneOf("0", "30") + " " + random.nextInt(5) + " * * *";
            TriggerTimes times = TriggerTimes.of(
                    JobOptions.springCron(daily, zone).schedule(), "0s", null, null, START, ZoneOffset.UTC);
            LocalDate day = change.toLocalDate();
            assertThat(Stream.iterate(day.atStartOfDay(zone).toInstant().minusSeconds(1), due -> times.next(due, 0))
                            .skip(1)
                            .limit(2)
                            .map(due -> LocalDate.ofInstant(due, zone)))
                    .as("%s on %s in %s", daily, day, zone)
                    .containsExactly(day, day.plusDays(1));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@yearly",
                "@annually",
                "@monthly",
                "@Weekly",
                "@daily",
                "@midnight",
                "@hourly",
                "0 0 9 1-7 * MON",
                "0 0 0 31 2 *",
                "0 0 0 29 2 MON"
            })
    void commonExpressionsAreDueWhenTheyAreInSpring(String cron) {
        compare(cron, START.atZone(ZoneOffset.UTC));
    }

    @ParameterizedTest
    @ValueSource(strings = {"L * *", "L-3 * *", "15W * *", "LW * *", "? * MON#1", "* * 5L", "* * 7", "* * 6-7"})
    void daysThatOnlySpringHasAreAcceptedInEveryCronExpression(String days) {
        compare("0 0 9 " + days, JobOptions.cron("0 0 9 " + days), START.atZone(ZoneOffset.UTC));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 0 9 1-7 * MON    | DAYS
            0 0 9 * * */2      | DAYS
            0 30 2 * * *       | CLOCK_CHANGE
            0 30 8 * * MON-FRI | NONE
            0 0 3 * JUL WED    | NONE
            0 0 * * * *        | NONE
            0 30 * * * *       | NONE
            0 */5 * * * *      | NONE
            * * * * * *        | NONE
            @daily             | NONE
            0 0 22-2 * * *     | NONE
            0 0 9 L * MON      | NONE
            """)
    void aDifferenceFromSpringIsFound(String cron, CronDifference expected) {
        assertThat(CronDifference.of("TZ=Europe/Berlin " + cron, ZoneOffset.UTC))
                .as(cron)
                .isEqualTo(expected);
    }

    private static void compare(String cron, ZonedDateTime start) {
        compare(cron, JobOptions.springCron(cron, start.getZone()), start);
    }

    private static void compare(String cron, JobOptions options, ZonedDateTime start) {
        CronExpression spring = CronExpression.parse(cron);
        TriggerTimes times = TriggerTimes.of(options.schedule(), "0s", null, null, START, ZoneOffset.UTC);
        ZonedDateTime time = start;
        for (int i = 0; i < 5 && time != null; i++) {
            ZonedDateTime expected = spring.next(time);
            assertThat(times.next(time.toInstant(), 0))
                    .as("%s after %s", cron, time)
                    .isEqualTo(expected == null ? null : expected.toInstant());
            time = expected;
        }
    }

    /** For a month that lacks the day of an L-n or a W, Spring's result depends on where its search begins. */
    private String dayOfMonth() {
        return oneOf(
                "*",
                "*",
                "?",
                list(1, 31),
                list(1, 31),
                "L",
                "LW",
                "15,L",
                "L-" + random.nextInt(1, 28),
                random.nextInt(1, 29) + "W");
    }

    private String dayOfWeek() {
        String day = oneOf("SUN", "wed", String.valueOf(random.nextInt(8)));
        return oneOf(
                        "*",
                        "*",
                        "?",
                        list(0, 7),
                        list(0, 7),
                        "SUN-THU",
                        "FRI-SUN",
                        day + "/2",
                        day + "L",
                        day + "#" + random.nextInt(1, 6),
                        "MON#1,FRI")
                // It is the whole week in Spring 6, and Sunday in Spring 7 and here.
                .replace("7-7", "7");
    }

    private String list(int min, int max) {
        return oneOf(item(min, max), item(min, max) + "," + item(min, max));
    }

    private String item(int min, int max) {
        int first = random.nextInt(min, max + 1);
        return oneOf("*", String.valueOf(first), first + "-" + random.nextInt(first, max + 1))
                + oneOf("", "/" + random.nextInt(1, max + 2));
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
