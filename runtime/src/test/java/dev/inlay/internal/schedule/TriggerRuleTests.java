package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.schedule.TriggerRule.Step;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TriggerRuleTests {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Progress DUE = new Progress(NOW, NOW, 0, 0);
    private static final TriggerOutcome FAILED = TriggerOutcome.failed("no");

    private final TriggerRule rule = new TriggerRule(ZoneOffset.UTC);

    private static JobSpec job(@Nullable String schedule, String dueTime, @Nullable FailurePolicy policy) {
        return new JobSpec(
                new JobKey(JobTarget.APPLICATION, "job"), schedule, dueTime, null, null, JobData.NONE, policy);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "12, 3", "3600, 5", "64000000000, 5"})
    void anUndeliveredTriggerKeepsItsAttemptsAndWaitsLongerTheLaterItIs(long late, long delay) {
        Progress progress = new Progress(NOW, NOW.minusSeconds(late), 7, 2);

        Step step = rule.after(
                job(null, "0s", new FailurePolicy.Drop()), progress, TriggerOutcome.undelivered(""), NOW, NOW);

        assertThat(step).isEqualTo(new Step(new NextAttempt(progress, NOW.plusSeconds(delay)), false, null));
    }

    @Test
    void onlyTheLastAttemptUsesUpATrigger() {
        JobSpec job = job(null, "0s", null);
        Progress third = new Progress(NOW, NOW, 0, 2);
        Progress fourth = new Progress(NOW, NOW, 0, 3);

        assertThat(TriggerRule.isLastAttempt(job, third)).isFalse();
        assertThat(rule.after(job, third, FAILED, NOW, NOW))
                .isEqualTo(new Step(new NextAttempt(fourth, NOW.plusSeconds(1)), false, null));
        assertThat(TriggerRule.isLastAttempt(job, fourth)).isTrue();
        assertThat(rule.after(job, fourth, FAILED, NOW, NOW)).isEqualTo(new Step(null, true, null));
        assertThat(rule.after(job, fourth, TriggerOutcome.SUCCEEDED, NOW, NOW)).isEqualTo(new Step(null, false, null));
    }

    @Test
    void aStoredRetryIntervalOfAnyLengthGivesATime() {
        JobSpec endless = job(null, "0s", new FailurePolicy.Constant(Duration.ofSeconds(Long.MAX_VALUE), -1));
        JobSpec negative = job(null, "0s", new FailurePolicy.Constant(Duration.ofSeconds(Long.MIN_VALUE), null));

        assertThat(next(rule.after(endless, DUE, FAILED, NOW, NOW))).isBetween(NOW.plusSeconds(1), TriggerRule.NEVER);
        assertThat(next(rule.after(negative, DUE, FAILED, NOW, NOW))).isEqualTo(NOW);
    }

    @Test
    void aJobWhoseScheduleCannotBeReadStaysButIsNeverDue() {
        Step step = rule.after(job("@whenever", "0s", null), DUE, TriggerOutcome.SUCCEEDED, NOW, NOW);

        assertThat(next(step)).isEqualTo(TriggerRule.NEVER);
        assertThat(step.fault()).contains("@whenever");
    }

    @Test
    void aJobGoesOnIfOnlyItsFirstDueTimeCannotBeRead() {
        Step step = rule.after(job("@every 1m", "yesterday", null), DUE, TriggerOutcome.SUCCEEDED, NOW, NOW);

        assertThat(next(step)).isEqualTo(NOW.plusSeconds(60));
    }

    @Test
    void aReasonIsOneShortLine() {
        assertThat(TriggerOutcome.failed("a\r\n\033[2Jb" + "c".repeat(1000)).reason())
                .startsWith("a [2Jb")
                .hasSizeLessThanOrEqualTo(300);
    }

    private static Instant next(Step step) {
        return Objects.requireNonNull(step.next()).at();
    }
}
