package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronScheduleTests {

    /** 2026-03-10 is a Tuesday. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    * * * * * *          | 2026-03-10T09:00:01Z
                    0 * * * * *          | 2026-03-10T09:01:00Z
                    */15 * * * * ?       | 2026-03-10T09:00:15Z
                    5/20 * * * * *       | 2026-03-10T09:00:05Z
                    30 10-20/5 * * * *   | 2026-03-10T09:10:30Z
                    0 0 8,17 * * *       | 2026-03-10T17:00:00Z
                    0 0 8 * * *          | 2026-03-11T08:00:00Z
                    0 0 0 1 * *          | 2026-04-01T00:00:00Z
                    0 0 0 31 * *         | 2026-03-31T00:00:00Z
                    0 0 0 29 2 *         | 2028-02-29T00:00:00Z
                    0 0 0 * FEB *        | 2027-02-01T00:00:00Z
                    0 0 0 * jan-feb *    | 2027-01-01T00:00:00Z
                    0 0 0 * * 0          | 2026-03-15T00:00:00Z
                    0 0 0 * * Sun        | 2026-03-15T00:00:00Z
                    0 0 0 * * MON-FRI    | 2026-03-11T00:00:00Z
                    0 0 0 * * 6          | 2026-03-14T00:00:00Z
                    0 */60 * * * *       | 2026-03-10T10:00:00Z
                    */60 * * * * *       | 2026-03-10T09:01:00Z
                    0 0 */24 * * *       | 2026-03-11T00:00:00Z
                    0 0 22-2 * * *       | 2026-03-10T22:00:00Z
                    0 0 22-10 * * *      | 2026-03-10T10:00:00Z
                    0 0 0 * NOV-APR *    | 2026-03-11T00:00:00Z
                    0 0 0 * * SAT-WED    | 2026-03-11T00:00:00Z
                    0 0 /5 * * *         | 2026-03-10T10:00:00Z
                    '0 0 8 * * * || 0 0 11 * * *' | 2026-03-10T11:00:00Z
                    @hourly              | 2026-03-10T10:00:00Z
                    @daily               | 2026-03-11T00:00:00Z
                    @midnight            | 2026-03-11T00:00:00Z
                    @weekly              | 2026-03-15T00:00:00Z
                    @monthly             | 2026-04-01T00:00:00Z
                    @yearly              | 2027-01-01T00:00:00Z
                    @annually            | 2027-01-01T00:00:00Z
                    TZ=Asia/Tokyo 0 0 8 * * *      | 2026-03-10T23:00:00Z
                    CRON_TZ=Asia/Tokyo @daily      | 2026-03-10T15:00:00Z
                    """)
    void findsTheNextTime(String schedule, Instant expected) {
        assertThat(next(schedule, "2026-03-10T09:00:00Z")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    0 0 0 13 * FRI   | 2026-03-13T00:00:00Z | a Friday that is the 13th
                    0 0 0 15 * FRI   | 2026-03-13T00:00:00Z | the Friday before the 15th
                    0 0 0 12 * FRI   | 2026-03-12T00:00:00Z | the 12th before the Friday
                    0 0 0 */5 * WED  | 2026-03-11T00:00:00Z | a star with a step restricts the days
                    0 0 0 ? * FRI    | 2026-03-13T00:00:00Z | any day of month
                    0 0 0 15 * */1   | 2026-03-15T00:00:00Z | any day of week
                    """)
    void aDayNeedsToMatchOneOfTwoRestrictedDayFields(String schedule, Instant expected, String reason) {
        assertThat(next(schedule, "2026-03-10T09:00:00Z")).as(reason).isEqualTo(expected);
    }

    @Test
    void everySecondMeansWholeSecondsHoweverLateTheTriggerWas() {
        assertThat(next("* * * * * *", "2026-03-10T09:00:00.730Z")).isEqualTo("2026-03-10T09:00:01Z");
    }

    @Test
    void aLocalTimeThatSummerTimeLeavesOutIsSkipped() {
        assertThat(next("TZ=America/New_York 0 30 2 * * *", "2026-03-08T00:00:00-05:00"))
                .isEqualTo(OffsetDateTime.parse("2026-03-09T02:30:00-04:00").toInstant());
    }

    @Test
    void aLocalTimeThatOccursTwiceIsDueOnceADay() {
        assertThat(next("TZ=America/New_York 0 0 1 * * *", "2026-11-01T01:00:00-04:00"))
                .isEqualTo(OffsetDateTime.parse("2026-11-02T01:00:00-05:00").toInstant());
    }

    @Test
    void aDayWithoutMidnightStartsLater() {
        assertThat(next("TZ=Asia/Beirut * * * 29 3 *", "2026-03-28T12:00:00Z"))
                .isEqualTo(OffsetDateTime.parse("2026-03-29T01:00:00+03:00").toInstant());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    * * * * *         | contains 5 parts
                    61 * * * * *      | 61 not in range [0, 59]
                    * * * 0 * *       | 0 not in range [1, 31]
                    * * * * 13 *      | 13 not in range [1, 12]
                    * * * * * 8       | 8 not in range
                    * * * 32W * *     | 32 is not in the range
                    * * * * * MON#6   | MON#6
                    @spring 0 0 22-2 * * * | ends before it begins
                    * * * * * monday  | MONDAY
                    */0 * * * * *     | Period 0
                    1-2-3 * * * * *   | 1-2-3
                    1,,2 * * * * *    | Invalid chars
                    @sometimes        | @daily
                    TZ=Nowhere/City 0 0 0 * * * | Nowhere/City
                    """)
    void rejectsInvalidExpressionsAndSaysWhatIsExpected(String schedule, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CronSchedule.parse(schedule, ZoneOffset.UTC))
                .withMessageContaining("'" + schedule + "' is not a valid schedule")
                .withMessageContaining(reason)
                .withMessageContaining("expected: second, minute, hour");
    }

    private static @Nullable Instant next(String schedule, String after) {
        Instant time = OffsetDateTime.parse(after).toInstant();
        return CronSchedule.parse(schedule, ZoneOffset.UTC).after(time, time);
    }
}
