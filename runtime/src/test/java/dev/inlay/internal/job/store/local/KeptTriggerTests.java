package dev.inlay.internal.job.store.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.FailurePolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The stored format of a failed trigger. */
class KeptTriggerTests {

    private static final Path FIXTURE = Path.of("../tests/formats/fixtures/after-9b05492e/local-failed-trigger.txt");

    private static KeptTrigger decode(String json) {
        return KeptTrigger.decode("key", json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aStoredTriggerOpensWithAllItsFields() throws IOException {
        String due = "2020-01-01T00:00:00Z";
        JobSpec job = new JobSpec(
                new JobKey(JobTarget.actor("T", "42"), "bad"),
                null,
                due,
                null,
                null,
                new JobData(
                        "type.googleapis.com/google.protobuf.BytesValue",
                        "\n\007{\"a\":1}".getBytes(StandardCharsets.UTF_8)),
                new FailurePolicy.Constant(Duration.ofMillis(10), 1));

        assertThat(decode(Files.readString(FIXTURE).replaceAll("#.*", "")))
                .isEqualTo(new KeptTrigger(
                        "e0c8abb3de67be90",
                        new StoredJob(job, Instant.parse("2026-12-26T02:50:28.758522212Z"), Instant.parse(due), 0, 2),
                        "(actor T)",
                        Instant.parse("2026-12-26T02:50:29.214122611Z"),
                        "error invoke actor method: error from actor service: (500) \"out of paper\"",
                        false));
    }

    @Test
    void aNewerOneIsRefused() {
        assertThatExceptionOfType(NewerFormatException.class).isThrownBy(() -> decode("{\"version\":99}"));
    }
}
