package dev.inlay.internal.job.store.local;

import dev.inlay.internal.schedule.JobKey;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps jobs while the process does not run. Thread-safe; there is at most one write of each job at a time. */
public interface JobStorage {

    /** As {@link dev.inlay.internal.schedule.JobScheduler#checkStore}. */
    default void check() {}

    /** All stored jobs. */
    Flux<StoredJob> load();

    Mono<Void> save(StoredJob job);

    /** Succeeds if the job is not stored. */
    Mono<Void> delete(JobKey key);
}
