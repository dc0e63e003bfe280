package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.schedule.FailedTriggers;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The failed triggers of a {@link JobStore}; see {@link FailedTriggers}. Methods take the {@linkplain JobKeys#failedOf prefix of an
 * application}, first delete what is too old by its {@link RetentionRules}, and fail with {@link StoreException}. Thread-safe and non-blocking.
 */
public interface FailedTriggerStore {

    /** The newest first; no more than {@link FailedTriggers#MAX_LISTED}. */
    Mono<FailedTriggers.Page> list(String prefix, int limit, Instant now);

    /** The queues that have failed triggers, for a {@link JobListing}. */
    Mono<List<String>> queues(String prefix, Instant now);

    /**
     * Schedules failed triggers for now under their own keys, with no failures. Returns how many.
     *
     * @param id any text; null for all
     */
    Mono<Integer> retry(String prefix, @Nullable String id, Instant now);

    /** Deletes failed triggers, and returns how many. The id is null for all. */
    Mono<Integer> discard(String prefix, @Nullable String id, Instant now);

    /** Stores the rules of one instance. Those for the methods of other instances stay. */
    Mono<Void> retain(String prefix, RetentionRules rules);

    /**
     * Deletes what is too old, and warns of methods with many failed triggers. Never fails.
     *
     * @param prefix may be that of several applications
     */
    Mono<Void> trim(String prefix, Instant now);
}
