package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TriggerTimesTests {

    private static final Instant NOW = Instant.parse("2026-03-10T09:00:00Z");
    private static final ZoneId UTC = ZoneOffset.UTC;

    @Test
    void aJobWithOnlyADueTimeIsTriggeredOnce() {
        assertThat(times(job(null, "90s", null, null))).containsExactly(NOW.plusSeconds(90));
    }

    @ParameterizedTest
    @CsvSource({
        "30s, 2026-03-10T09:00:30Z",
        "1h30m, 2026-03-10T10:30:00Z",
        "0s, 2026-03-10T09:00:00Z",
        "-5s, 2026-03-10T08:59:55Z",
        "PT1M30S, 2026-03-10T09:01:30Z",
        "P1DT12H, 2026-03-11T21:00:00Z",
        "P2W, 2026-03-24T09:00:00Z",
        "P1Y1M, 2027-04-10T09:00:00Z",
        "2030-01-31T08:00:00Z, 2030-01-31T08:00:00Z",
        "2030-01-31T08:00:00.123456789+02:00, 2030-01-31T06:00:00.123456789Z"
    })
    void aDueTimeIsADurationOrAPointInTime(String dueTime, Instant expected) {
        assertThat(job(null, dueTime, null, null).first()).isEqualTo(expected);
    }

    @Test
    void aScheduleWithoutADueTimeStartsOnePeriodLater() {
        assertThat(times(job("@every 10s", null, null, 3)))
                .containsExactly(NOW.plusSeconds(10), NOW.plusSeconds(20), NOW.plusSeconds(30));
    }

    @Test
    void aScheduleWithADueTimeStartsThere() {
        assertThat(times(job("@every 10s", "1s", null, 3)))
                .containsExactly(NOW.plusSeconds(1), NOW.plusSeconds(11), NOW.plusSeconds(21));
    }

    @Test
    void aCronScheduleContinuesAfterItsDueTime() {
        assertThat(times(job("0 0 12 * * *", "2026-03-12T13:30:00Z", null, 2)))
                .containsExactly(Instant.parse("2026-03-12T13:30:00Z"), Instant.parse("2026-03-13T12:00:00Z"));
    }

    @Test
    void theTtlCountsFromTheDueTimeAndIncludesItsEnd() {
        assertThat(times(job("@every 10s", "5s", "20s", null)))
                .containsExactly(NOW.plusSeconds(5), NOW.plusSeconds(15), NOW.plusSeconds(25));
        assertThat(times(job("@every 10s", null, "20s", null)))
                .containsExactly(NOW.plusSeconds(10), NOW.plusSeconds(20));
    }

    @Test
    void aJobThatExpiresBeforeItsFirstTimeIsNeverDue() {
        assertThat(job("@every 10s", null, "5s", null).first()).isNull();
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", quoteCharacter = '"', textBlock = """
                    -, -, -, -, a job must have a schedule or a due time
                    -, 5s, -, 2, a job must have a schedule to repeat
                    -, 5s, 10s, -, a job must have a schedule to have a TTL
                    @every 1s, -, -, 0, expected: at least 1
                    @every 1s, 10s, 2026-03-10T09:00:05Z, -, is before the due time
                    @every 1s, soon, -, -, due time 'soon' is neither
                    @every 1s, 2026-13-01T00:00:00Z, -, -, nor a point in time
                    @every 1s, R5/PT1S, -, -, due time 'R5/PT1S'
                    @every 1s, -, 1x, -, TTL '1x'
                    @every, -, -, -, '@every' is not a valid schedule
                    @every soon, -, -, -, '@every soon' is not a valid schedule
                    TZ=Europe/Rome @every 1h, -, -, -, TZ=Europe/Rome @every 1h
                    0 0 0 30 2 *, -, -, -, no date matches
                    """)
    void rejectsWhatDoesNotGoTogether(
            @Nullable String schedule,
            @Nullable String dueTime,
            @Nullable String ttl,
            @Nullable Integer repeats,
            String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> job(schedule, dueTime, ttl, repeats))
                .withMessageContaining(reason);
    }

    @Test
    void periodsMissedDuringAPauseHaveOneTriggerAndTheRhythmStays() {
        TriggerTimes times = job("@every 10s", null, null, null);
        Instant late = NOW.plusSeconds(3605);

        assertThat(times.nextAfter(NOW.plusSeconds(10), 1, late)).isEqualTo(NOW.plusSeconds(3610));
    }

    @Test
    void aTimeThatPassesDuringATriggerIsStillDue() {
        TriggerTimes times = job("@every 10s", null, null, null);
        Instant begin = NOW.plusSeconds(10);

        assertThat(times.nextAfter(begin, 1, begin)).isEqualTo(NOW.plusSeconds(20));
    }

    @Test
    void aPauseDoesNotUseUpRepetitions() {
        TriggerTimes times = job("@every 10s", null, null, 2);

        assertThat(times.nextAfter(NOW.plusSeconds(10), 1, NOW.plusSeconds(1000)))
                .isEqualTo(NOW.plusSeconds(1010));
        assertThat(times.nextAfter(NOW.plusSeconds(1010), 2, NOW.plusSeconds(1010)))
                .isNull();
    }

    @Test
    void aCronScheduleSkipsWhatAPauseMissed() {
        TriggerTimes times = job("0 0 * * * *", null, null, null);

        assertThat(times.nextAfter(NOW.plusSeconds(3600), 1, Instant.parse("2026-05-01T07:30:00Z")))
                .isEqualTo(Instant.parse("2026-05-01T08:00:00Z"));
    }

    @Test
    void periodsBelowAMillisecondAreOneMillisecond() {
        assertThat(times(job("@every 10us", null, null, 2))).containsExactly(NOW.plusMillis(1), NOW.plusMillis(2));
    }

    @Test
    void aTimerWithoutADueTimeStartsAtOnce() {
        assertThat(times(timer(null, "R3/PT10S", null))).containsExactly(NOW, NOW.plusSeconds(10), NOW.plusSeconds(20));
    }

    @Test
    void aTimerWithoutAPeriodIsTriggeredOnce() {
        assertThat(times(timer("5s", null, null))).containsExactly(NOW.plusSeconds(5));
        assertThat(times(timer("5s", "", null))).containsExactly(NOW.plusSeconds(5));
        assertThat(times(timer("5s", "R4", null))).containsExactly(NOW.plusSeconds(5));
    }

    @Test
    void aTimerStopsBeforeItExpires() {
        assertThat(times(timer("1s", "2s", "6s")))
                .containsExactly(NOW.plusSeconds(1), NOW.plusSeconds(3), NOW.plusSeconds(5));
    }

    @Test
    void aPeriodInMonthsCountsOnIntoTheNextMonth() {
        assertThat(times(TriggerTimes.ofPeriod("2026-01-31T00:00:00Z", "R3/P1M", null, NOW)))
                .containsExactly(
                        Instant.parse("2026-01-31T00:00:00Z"),
                        Instant.parse("2026-03-03T00:00:00Z"),
                        Instant.parse("2026-04-03T00:00:00Z"));
    }

    @Test
    void aPeriodInDaysSkipsWhatAPauseMissed() {
        assertThat(timer(null, "P1D", null).nextAfter(NOW, 1, NOW.plus(Duration.ofDays(30))))
                .isEqualTo(NOW.plus(Duration.ofDays(31)));
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", textBlock = """
                    -, R0/PT1S, -, has zero repetitions
                    -, R/PT1S, -, unsupported period format: R/PT1S
                    -, R3/1s, -, unsupported period format
                    -, PT0.5S, -, unsupported period format
                    -, often, -, unsupported period format: often
                    10s, 1s, 2026-03-10T09:00:05Z, has already expired
                    -, 1s, 2026-03-10T08:00:00Z, has already expired
                    """)
    void rejectsTimersWithoutATime(
            @Nullable String dueTime, @Nullable String period, @Nullable String ttl, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> timer(dueTime, period, ttl))
                .withMessageContaining(reason);
    }

    private static TriggerTimes job(
            @Nullable String schedule, @Nullable String dueTime, @Nullable String ttl, @Nullable Integer repeats) {
        return TriggerTimes.of(schedule, dueTime, ttl, repeats, NOW, UTC);
    }

    private static TriggerTimes timer(@Nullable String dueTime, @Nullable String period, @Nullable String ttl) {
        return TriggerTimes.ofPeriod(dueTime, period, ttl, NOW);
    }

    private static List<Instant> times(TriggerTimes times) {
        List<Instant> all = new ArrayList<>();
        for (Instant due = times.first(); due != null && all.size() < 10; due = times.next(due, all.size())) {
            all.add(due);
        }
        return all;
    }
}
