package dev.inlay.job.internal.store;

import dev.inlay.internal.schedule.Retention;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.scheduler.FailedTriggers;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The failed triggers of a {@link JobStore}; see {@link FailedTriggers}. Methods take the {@linkplain JobKeys#failedOf prefix of an
 * application}, ignore what failed {@link Retention#MAX_AGE} ago or earlier, and fail with {@link StoreException}. Thread-safe and
 * non-blocking.
 */
public interface FailedTriggerStore {

    /** The newest first, those of the same time by their keys; no more than {@link FailedTriggers#MAX_LISTED}. */
    Mono<FailedTriggers.Page> list(String prefix, int limit, Instant now);

    /**
     * Schedules failed triggers for now under their own keys, with no failures. Returns how many.
     *
     * @param id any text; null for all
     */
    Mono<Integer> retry(String prefix, @Nullable String id, Instant now);

    /** Deletes failed triggers, and returns how many. The id is null for all. */
    Mono<Integer> discard(String prefix, @Nullable String id, Instant now);

    /** Deletes what is too old or too much, oldest first. The newest stays whatever its size. Never fails. */
    Mono<Void> trim(String prefix, Retention retention, Instant now);
}
