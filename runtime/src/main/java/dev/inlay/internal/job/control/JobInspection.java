package dev.inlay.internal.job.control;

import dev.inlay.job.JobRun;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the dashboard needs beside the {@code JobClient}. No call reads all jobs. Calls fail with {@code InlayException}. Thread-safe. */
public interface JobInspection {

    /** One for each job method, and one for the jobs without a method if they have runs. */
    Flux<MethodSummary> summaries();

    /** Empty if the application has no such method. */
    Mono<MethodSummary> summary(String method);

    Mono<KeyBacklogs> keyBacklogs(KeyBacklogs.Query query);

    /** Leaves out the job in which Inlay keeps the declarations. */
    Mono<JobSearch.Page> search(JobSearch search);

    /** The runs in progress, without their logs, the oldest first. */
    Flux<JobRun> running(int limit);

    /** Interrupts one attempt, without a retry. Returns false if it has ended. */
    Mono<Boolean> cancelRun(String runId);

    /** The exact number of failed triggers of each method that has some. It reads an entry of the index for each of them. */
    Mono<Map<String, Long>> countFailed();
}
