package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is rejected when it is registered, and what becomes of the same in a job that a release has stored. */
class TimeLimitsTests {

    private static final Instant NOW = Instant.parse("2026-03-10T09:00:00Z");
    private static final JobKey KEY = new JobKey(JobTarget.APPLICATION, "job");

    @ParameterizedTest
    @ValueSource(strings = {"@every -1h", "@every 0s", "@every 1ns", "@every 999us"})
    void aJobWithoutAPauseAndWithoutAnEndIsRejected(String schedule) {
        assertRejected(job(schedule, null, null), "expected: at least 1ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1h", "1ns", "@every -1s"})
    void soAreRemindersAndTimers(String period) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ReminderSchedule.ofPeriod(period))
                .withMessageContaining("expected: at least 1ms");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TriggerTimes.ofPeriod(null, period, null, NOW))
                .withMessageContaining("expected: at least 1ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "0h0m0s0ms", "PT0S", "R0/PT0S"})
    void aReminderWithAPeriodOfZeroIsTriggeredOnce(String period) {
        assertThat(ReminderSchedule.ofPeriod(period)).isEqualTo(new ReminderSchedule("@every 0s", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@every -1h", "@every 0s"})
    void aStoredJobWithoutAPauseEndsAfterItsNextTrigger(String schedule) {
        TriggerTimes times = TriggerTimes.of(schedule, "1s", null, null, NOW, ZoneOffset.UTC);

        assertThat(times.first()).isEqualTo(NOW.plusSeconds(1));
        assertThat(times.next(NOW.plusSeconds(1), 1)).isNull();
        assertThat(times.next(NOW.plusSeconds(9), 2700)).isNull();
    }

    @Test
    void theIntervalOfRetriesIsNeitherNegativeNorEndless() {
        assertRejected(job(null, "1s", Duration.ofSeconds(-1)), "the interval of the failure policy");
        assertRejected(job(null, "1s", Duration.ofSeconds(Long.MAX_VALUE)), "the interval of the failure policy");
    }

    @Test
    void longTextsAreRejectedWithoutBeingQuoted() {
        String text = "1s".repeat(100_000);

        assertRejected(job("@every " + text, null, null), "the schedule has 200007 characters");
        assertRejected(job(null, text, null), "the due time has 200000 characters");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TriggerTimes.ofPeriod(null, text, null, NOW))
                .withMessage("the period has 200000 characters (expected: at most 1024)");
    }

    @Test
    void aKeyThatIsTooLongBecauseOfItsActorSaysSo() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JobNames.check(new JobKey(JobTarget.actor("T", "i".repeat(600)), "n")))
                .withMessageContaining("'n' has a key of 602 characters")
                .withMessageContaining("id of the actor");
    }

    private static void assertRejected(JobSpec job, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TriggerTimes.checkLimits(job))
                .withMessageContaining(reason);
    }

    private static JobSpec job(@Nullable String schedule, @Nullable String dueTime, @Nullable Duration retry) {
        FailurePolicy policy = retry == null ? null : new FailurePolicy.Constant(retry, null);
        return new JobSpec(KEY, schedule, dueTime, null, null, JobData.NONE, policy);
    }
}
