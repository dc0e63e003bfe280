package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.Trigger;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Reads ranges of the two indexes of a {@link JobStore}, that of its queues and that of its keys. The cost of a call depends only on its limit.
 * Calls change nothing, delay no trigger, and fail with {@link StoreException}. Thread-safe and non-blocking.
 */
public interface JobListing {

    /** The most jobs that one call should read. */
    int PAGE = 500;

    /**
     * A job or a failed trigger.
     *
     * @param queue see {@link QueueNames}
     * @param at its time in that queue, in whole microseconds
     * @param data {@link ListedData#NONE} if they were not requested
     */
    record Listed(Trigger trigger, String queue, Instant at, ListedData data) {}

    /**
     * A place in a queue. Jobs with the same time have an order of the store's choice, so they are counted.
     *
     * @param time null for the beginning
     * @param skipped how many jobs precede the place, from that time on
     * @param previousKey the key of the job before the place, by which a walk notices that the count is outdated; empty if unknown
     */
    record Place(@Nullable Instant time, int skipped, String previousKey) {

        public static final Place FIRST = at(null);

        /** The place before the first job with a time. */
        public static Place at(@Nullable Instant time) {
            return new Place(time, 0, "");
        }

        /** The place that follows a job which was read at this one. */
        public Place after(Listed job) {
            return new Place(
                    job.at(),
                    job.at().equals(time) ? skipped + 1 : 1,
                    job.trigger().key());
        }
    }

    /** A job, and the place after it. */
    record Step(Listed job, Place next) {}

    /** The queues that have jobs, and whose names are longer than a prefix and begin with it. It reads one job of each. */
    Mono<List<String>> queues(String prefix);

    /** The jobs of a queue by their times: failed triggers the latest first, and all others the earliest first. */
    Mono<List<Listed>> inQueue(String queue, Place from, int limit, boolean withData);

    /** The first jobs of the queues whose names begin with a prefix, a queue at a time. */
    Mono<List<Listed>> inQueues(String prefix, int limit, boolean withData);

    /** The first jobs and failed triggers whose keys begin with a prefix, in the order of their keys, with their data. */
    Mono<List<Listed>> withPrefix(String prefix, int limit);

    /** Counts at most so many jobs of a queue. */
    Mono<Long> count(String queue, int limit);

    /** The job or failed trigger with a key; empty if there is none. */
    default Mono<Listed> withKey(String key) {
        return withPrefix(key, 1)
                .flatMapIterable(found -> found)
                .filter(job -> job.trigger().key().equals(key))
                .singleOrEmpty();
    }

    /** The rest of a queue. A page is read only after the previous one was consumed, and all but the first have the full size. */
    default Flux<Step> walk(String queue, Place from, int firstPage, boolean withData) {
        return Flux.defer(() -> new QueueWalk(this, queue, from, withData).read(firstPage, 1));
    }

    /** Merges sequences that are in this order, and reads no further than the subscriber asks for. */
    @SuppressWarnings("unchecked") // Java has no generic arrays.
    static <T> Flux<T> merge(List<Flux<T>> sources, Comparator<T> order) {
        return Flux.mergeComparing(1, order, (Flux<T>[]) sources.toArray(Flux<?>[]::new));
    }
}
