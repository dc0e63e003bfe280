package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.protocol.internal.scheduler.Job;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scheduler in a process of its own, with the heap of its launcher. */
@Tag("slow")
class SchedulerMemoryTests {

    private static final int JOBS = 50;

    private static Job dueWith(int bytes) {
        return Job.newBuilder()
                .setDueTime("0s")
                .setData(Any.newBuilder().setValue(ByteString.copyFrom(new byte[bytes])))
                .build();
    }

    @Test
    void dueJobsWithMoreDataThanTheHeapAreDeliveredAndALargerJobIsRefused(@TempDir Path folder) {
        try (SchedulerProcess scheduler =
                        new SchedulerProcess("only", "jdbc:sqlite:" + folder.resolve("jobs.db"), folder);
                TestApp shop = new TestApp("shop", scheduler.port())) {
            Job large = dueWith(3_000_000);
            for (int i = 0; i < JOBS; i++) {
                shop.schedule("job-" + i, large);
            }
            assertThatThrownBy(() -> shop.schedule("huge", dueWith(12 << 20)))
                    .hasMessageContainingAll("RESOURCE_EXHAUSTED", "maximum size");

            for (int stream = 0; stream < 12; stream++) {
                shop.watch(TestApp.Answer.SUCCESS);
            }

            await().atMost(Duration.ofMinutes(2)).until(() -> shop.received().size() >= JOBS);
            assertThat(shop.receivedNames()).doesNotHaveDuplicates();
            assertThat(shop.received()).allMatch(job -> job.getData().equals(large.getData()));
        }
    }
}
