package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.Progress;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/** All that a stopped scheduler has stored for an application. It is read as it is requested, and not changed. */
public interface JobExport {

    /** @param failure null unless it is one of the {@link FailedJobs} */
    record Entry(JobSpec job, Progress progress, @Nullable Failure failure) {}

    /**
     * @param method whose retention applies
     * @param isRetried whether the trigger is due again
     */
    record Failure(String id, String method, Instant time, String reason, boolean isRetried) {}

    /** One of the {@link SchedulerDocuments}. */
    record Document(String key, String content, Instant expiry) {}

    Flux<Entry> jobs();

    Flux<Document> documents();
}
