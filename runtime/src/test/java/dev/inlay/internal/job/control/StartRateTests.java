package dev.inlay.internal.job.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StartRateTests {

    private static final Instant LAST = Instant.parse("2030-01-01T00:00:00Z");

    private static int starts(String asker, long afterMillis) {
        return new StartRate("mail", Duration.ofSeconds(1), asker, false)
                .grant(new StartRate.Granted(LAST, "slow"), LAST.plusMillis(afterMillis))
                .starts();
    }

    @Test
    void aReservedGrantWaitsForItsInstanceButNotForEver() {
        assertThat(starts("slow", 999)).isZero();
        assertThat(starts("slow", 1000)).isOne();
        assertThat(starts("fast", 2999)).isZero();
        assertThat(starts("fast", 3000)).isOne();
    }

    @Test
    void aGrantOfAClockThatWasFarAheadBlocksNobody() {
        assertThat(starts("fast", -3_600_000)).isOne();
    }

    @Test
    void aHighRateIsGrantedInBatchesThatDoNotExceedIt() {
        assertThat(new StartRate("mail", Duration.ofMillis(30), "a", false)
                        .grant(new StartRate.Granted(LAST, null), LAST.plusSeconds(60)))
                .isEqualTo(new StartRate.Grant(3, Duration.ofMillis(90)));
    }
}
