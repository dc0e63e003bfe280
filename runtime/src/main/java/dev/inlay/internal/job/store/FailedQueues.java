package dev.inlay.internal.job.store;

import java.time.Instant;
import java.util.List;
import reactor.core.publisher.Mono;

/** What a shared store does for {@link QueuedFailedTriggers}. A change has no effect, and returns false, unless the trigger is in the queue. */
public interface FailedQueues {

    /** Some failed triggers of a prefix that an earlier release has put into {@link QueueNames#FORMER_FAILED}. */
    Mono<List<JobListing.Listed>> former(String prefix, int limit);

    /** Moves one of those to another queue. */
    Mono<Boolean> adopt(JobListing.Listed former, String queue);

    /** Those that have failed up to a time, the oldest first. */
    Mono<List<String>> oldest(String queue, Instant until, int limit);

    /** Schedules a trigger for now, with no failures. */
    Mono<Boolean> retry(String queue, String key, Instant now);

    /** Deletes a trigger, unless it has failed again after a time. */
    Mono<Boolean> discard(String queue, String key, Instant until);
}
