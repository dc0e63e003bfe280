package dev.inlay.internal.job.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import org.junit.jupiter.api.Test;

class TaskChunksTests {

    private final JobSpec large = new JobSpec(
            new JobKey(JobTarget.APPLICATION, "any"), null, "0s", null, null, new JobData("", new byte[400_000]), null);
    private final TaskChunks endless = new TaskChunks(() -> true, () -> large);

    @Test
    void aChunkEndsAfterAMegabyte() {
        assertThat(endless.readOnDemand().blockFirst()).hasSize(3);
    }

    @Test
    void tasksThatWouldFillTheHeapAreRefused() {
        assertThatThrownBy(endless::readAtOnce).hasMessageContainingAll("none was enqueued", "several calls");
    }
}
