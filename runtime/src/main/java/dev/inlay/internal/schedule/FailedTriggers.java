package dev.inlay.internal.schedule;

import dev.inlay.scheduler.JobSchedulerException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The triggers of an application's jobs and reminders whose attempts are used up. They are kept apart from their jobs, which can be
 * replaced or deleted meanwhile. Of a repeating job, the latest of each hour is kept. Calls fail with {@link JobSchedulerException}. Thread-safe.
 */
public interface FailedTriggers {

    /** The longest list. */
    int MAX_LISTED = 1000;

    /**
     * Some failed triggers, newest first.
     *
     * @param total how many there are
     */
    record Page(int total, List<FailedTrigger> triggers) {}

    /** The newest, but no more than {@link #MAX_LISTED}. */
    Mono<Page> list(int limit);

    /**
     * Takes triggers off the list and delivers them, with the attempts of their failure policies. One that fails again returns.
     *
     * @param id null for all
     * @return how many there were
     */
    Mono<Integer> retry(@Nullable String id);

    /**
     * Deletes triggers.
     *
     * @param id null for all
     * @return how many there were
     */
    Mono<Integer> discard(@Nullable String id);
}
