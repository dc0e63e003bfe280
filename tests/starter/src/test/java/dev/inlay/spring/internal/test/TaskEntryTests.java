package dev.inlay.spring.internal.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.inlay.job.TaskOptions;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TaskEntryTests {

    @Test
    void aCommittedTaskCountsAlthoughTheOutboxHasNotPassedItOn() {
        TaskEntry entry = new TaskEntry("mail", mock(), TaskOptions.now(), Instant.EPOCH);
        entry.state = TaskEntry.State.UNCOMMITTED;
        assertThat(entry.isEnqueued()).isFalse();

        entry.isCommitted = true;

        assertThat(entry.isEnqueued()).isTrue();
    }
}
