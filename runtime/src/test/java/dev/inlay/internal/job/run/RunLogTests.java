package dev.inlay.internal.job.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.job.JobRun;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class RunLogTests {

    private final RunLog log = new RunLog();

    @Test
    void keepsTheLatestLinesThatFit() {
        for (int i = 1; i <= 10_000; i++) {
            log.add(Instant.EPOCH, Level.INFO, "Processing item " + i);
        }

        assertThat(log.latest(Long.MAX_VALUE)).hasSizeBetween(100, 120);
        assertThat(log.latest(200))
                .extracting(JobRun.LogLine::message)
                .containsExactly("Processing item 9999", "Processing item 10000");
        assertThat(log.latest(0)).isEmpty();
    }

    @Test
    void shortensALongLine() {
        log.add(Instant.EPOCH, Level.INFO, "x".repeat(1 << 20));

        assertThat(log.latest(Long.MAX_VALUE))
                .extracting(JobRun.LogLine::message)
                .containsExactly("x".repeat(1000) + "…");
    }

    @Test
    void aStoredRunOpensWithItsLog() {
        // A stored format: never change it.
        String stored = """
                {"id":"1","job":"a","method":"a","state":"SUCCEEDED","log":[{"time":"1970-01-01T00:00:01Z","level":"WARN","message":"late"}]}""";

        assertThat(SchedulerDocuments.decode("run", stored, JobRun.class).log())
                .containsExactly(new JobRun.LogLine(Instant.ofEpochSecond(1), Level.WARN, "late"));
    }
}
