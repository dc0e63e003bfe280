package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReminderScheduleTests {

    @ParameterizedTest
    @CsvSource(nullValues = "-", textBlock = """
                    -, -, -
                    '', -, -
                    5s, @every 5s, -
                    PT1H30M, @every 1h30m0s, -
                    R3/PT10M, @every 10m0s, 3
                    R3, @every 0s, 3
                    R0/PT1S, @every 1s, -
                    """)
    void aPeriodBecomesTheScheduleOfAJob(
            @Nullable String period, @Nullable String schedule, @Nullable Integer repeats) {
        assertThat(ReminderSchedule.ofPeriod(period)).isEqualTo(new ReminderSchedule(schedule, repeats));
    }

    @ParameterizedTest
    @ValueSource(strings = {"P1D", "P1M", "P1Y", "R2/P1W", "R/PT1S", "often"})
    void daysAndLongerPeriodsAreNotSupported(String period) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ReminderSchedule.ofPeriod(period))
                .withMessageContaining("unsupported period format: " + period);
    }
}
