package dev.inlay.internal.job.client;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.JobClient;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Schedules jobs of this application, for the HTTP and gRPC APIs. Applications use {@link JobClient}. Fails with the errors of
 * {@link dev.inlay.error.JobError}. Thread-safe.
 */
public interface RawJobClient {

    /** Schedules a job of the application. Without {@code overwrite}, it fails if there is one with this name. */
    Mono<Void> schedule(JobSpec job, boolean overwrite);

    /** A job by its name. Fails if there is none, as in Dapr. */
    Mono<JobSpec> get(String name);

    Flux<JobSpec> list();

    /** When a job is triggered next; null if only its scheduler knows. */
    @Nullable Instant nextTime(JobSpec job);

    /** Deletes a job. Succeeds if there is none. */
    Mono<Void> delete(String name);

    Mono<Void> deleteAll(String namePrefix);

    /** The addresses of the schedulers in use; empty if they are not other processes. */
    List<String> schedulers();
}
