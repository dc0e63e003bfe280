package dev.inlay.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobData;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobTarget;
import org.junit.jupiter.api.Test;

class TaskChunksTests {

    private final Job large = new Job(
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
