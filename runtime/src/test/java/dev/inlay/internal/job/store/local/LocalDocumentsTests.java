package dev.inlay.internal.job.store.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.LabelIndex;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.SearchTags;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.scheduler.LocalJobScheduler;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The memory that the local scheduler needs for searches. */
class LocalDocumentsTests {

    private static final String SEGMENT = "/ffffffffffffffff";

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    /** Its history has 10,000 characters. */
    private final LocalJobScheduler scheduler = LocalJobScheduler.of(
            JobStores.inMemory(),
            new AppIdentity("shop", ""),
            TimeSource.of(clock),
            ZoneOffset.UTC,
            LocalLimits.ofHeap(320_000));

    private final DocumentStore documents = Objects.requireNonNull(
            scheduler.withStore(jobs -> Mono.just(jobs.documents())).block());

    private void addToHistory(String log, int size) {
        documents
                .write(SchedulerDocuments.RUNS + log + SEGMENT, null, "x".repeat(size), Instant.MAX)
                .block();
    }

    private List<DocumentStore.Document> stored(String prefix) {
        return Objects.requireNonNull(
                documents.read(KeyRange.of(prefix), Integer.MAX_VALUE).block());
    }

    private void indexLabels(int from, int count) {
        LabelIndex.Entry[] entries = IntStream.range(from, from + count)
                .mapToObj(i -> new LabelIndex.Entry(TaskNames.of("mail", "order-" + i), SearchTags.of("Mail " + i)))
                .toArray(LabelIndex.Entry[]::new);
        Objects.requireNonNull(scheduler.extension(JobControl.class))
                .call(ControlCall.INDEX_LABELS, entries)
                .block();
    }

    @Test
    void theLabelsOfTasksThatHaveEndedNeitherPileUpNorEvictTheHistory() {
        JobKey waiting = new JobKey(JobTarget.APPLICATION, TaskNames.of("mail", "order-0"));
        scheduler
                .schedule(new JobSpec(waiting, null, "24h", null, null, JobData.NONE, null), false)
                .block();
        addToHistory("mail/failed", 5000);

        for (int minute = 0; minute < 10; minute++) {
            indexLabels(100 * minute, 100);
            clock.advanceTimeBy(Duration.ofMinutes(1));
        }

        assertThat(stored(SchedulerDocuments.LABELS))
                .hasSizeLessThan(300)
                .anyMatch(entry -> entry.content().contains(waiting.name()));
        assertThat(stored(SchedulerDocuments.RUNS)).hasSize(1);
    }

    @Test
    void theSuccessesForSearchesGiveWayBeforeAnyFailure() {
        List.of("a/found/b/failed", "mail/failed", "mail/found").forEach(log -> addToHistory(log, 4000));

        assertThat(stored(SchedulerDocuments.RUNS))
                .hasSize(2)
                .allMatch(segment -> segment.key().endsWith("/failed" + SEGMENT));
    }
}
