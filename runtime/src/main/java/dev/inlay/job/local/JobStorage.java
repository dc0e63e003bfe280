package dev.inlay.job.local;

import dev.inlay.scheduler.JobKey;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps jobs while the process does not run. Thread-safe; there is at most one write of each job at a time. */
interface JobStorage {

    /** As {@link dev.inlay.scheduler.JobScheduler#checkStore}. */
    default void check() {}

    /** All stored jobs. */
    Flux<StoredJob> load();

    Mono<Void> save(StoredJob job);

    /** Succeeds if the job is not stored. */
    Mono<Void> delete(JobKey key);
}
