package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.time.TimeSource;
import org.junit.jupiter.api.Test;

class TriggerLogTests {

    @Test
    void aWarningNamesATimeLimitOnlyIfTheWaitHasOne() {
        assertThat(warningFor("no such method")).contains("for up to 60 minutes");
        assertThat(warningFor(DeclineTimeout.WAITS_FOR_CODE + "a field is gone"))
                .contains("uses up no attempts", "a field is gone")
                .doesNotContain("minutes");
    }

    private static String warningFor(String reason) {
        try (LogLines lines = new LogLines("dev.inlay.internal")) {
            new TriggerLog(TimeSource.system())
                    .undelivered(new JobKey(JobTarget.APPLICATION, "report"), TriggerOutcome.declined(reason));
            return String.join("\n", lines.at(Level.WARN));
        }
    }
}
