package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeclineTimeoutTests {

    private static final Instant DUE = Instant.EPOCH;
    private static final Instant A_DAY_LATE = DUE.plus(Duration.ofDays(1));
    private static final TriggerOutcome DECLINED = TriggerOutcome.declined("no handler");
    private static final TriggerOutcome FAILED = TriggerOutcome.failed("no handler");

    private final DeclineTimeout timeout = new DeclineTimeout();

    private TriggerOutcome decline(Object job, Instant now) {
        return timeout.apply(job, new Progress(DUE, DUE, 0, 0), DECLINED, now);
    }

    @Test
    void anOverdueTriggerWaitsForAnHourFromItsFirstDecline() {
        assertThat(decline("report", A_DAY_LATE)).isEqualTo(DECLINED);
        assertThat(decline("report", A_DAY_LATE.plusSeconds(3599))).isEqualTo(DECLINED);
        assertThat(decline("report", A_DAY_LATE.plusSeconds(3600))).isEqualTo(FAILED);
    }

    @Test
    void whileTooManyTriggersAreTrackedOthersWaitFromTheirDueTime() {
        IntStream.range(0, DeclineTimeout.MAX_TRACKED).forEach(job -> decline(job, A_DAY_LATE));

        assertThat(decline("report", A_DAY_LATE)).isEqualTo(FAILED);
        assertThat(decline("report", A_DAY_LATE.plus(Duration.ofHours(3)))).isEqualTo(DECLINED);
    }

    @Test
    void aTriggerThatTheCodeWouldMisreadWaitsWithoutALimit() {
        TriggerOutcome waits = TriggerOutcome.declined(DeclineTimeout.WAITS_FOR_CODE + "it has the field 'amount'");
        Progress progress = new Progress(DUE, DUE, 0, 0);

        assertThat(timeout.apply("refund", progress, waits, DUE)).isEqualTo(waits);
        assertThat(timeout.apply("refund", progress, waits, DUE.plusSeconds(3600)))
                .isEqualTo(waits);
    }
}
