package dev.inlay.internal.job.run;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.LabelIndex;
import dev.inlay.internal.job.model.SearchTags;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Sends the entries of the {@link LabelIndex} to the scheduler. No task waits for that. Thread-safe. */
final class LabelReporter {

    private static final Logger LOG = LoggerFactory.getLogger(LabelReporter.class);

    private static final int BATCH = 250;
    private static final int ENTRY_BYTES = 400;
    private static final int RETRIES = 8;
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    private final TimeSource time;
    private final Batcher<LabelIndex.Entry> entries;
    private final RateLimit warnings;

    LabelReporter(JobRegistry registry, TimeSource time) {
        this.time = time.uncontrolled();
        this.warnings = new RateLimit(Duration.ofMinutes(1), this.time);
        this.entries = Batcher.<LabelIndex.Entry>builder(
                        "the index of labels",
                        entry -> (long) ENTRY_BYTES + entry.task().length(),
                        batch -> registry.control(ControlCall.INDEX_LABELS, batch.toArray(LabelIndex.Entry[]::new))
                                .retryWhen(SchedulerRetries.whileUnavailable(RETRIES, time))
                                .then())
                .batchCount(BATCH)
                .queueLimit(
                        new QueueLimit(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 8))
                .build();
    }

    void add(String task, String label) {
        entries.add(new LabelIndex.Entry(task, SearchTags.of(label))).subscribe(null, this::warn);
    }

    private void warn(Throwable error) {
        if (warnings.tryAcquire()) {
            LOG.warn(
                    "The labels of tasks with a key cannot be indexed, so a search may find these tasks only by their keys while they wait: {}",
                    ErrorMessages.of(error));
        }
    }

    /** Waits for the entries that were added, unless they are a long backlog. Never fails. */
    Mono<Void> flush() {
        return entries.flush().timeout(FLUSH_TIMEOUT, Mono.empty(), time.scheduler());
    }
}
