package dev.inlay.internal.job.model;

import java.util.List;
import java.util.Objects;

/**
 * What an instance sends to its scheduler about one of its job methods.
 *
 * @param jobs the names of its jobs, apart from tasks. A {@code *} at the end stands for any text
 * @param isDurable whether it has {@code @Durable} instead of {@code @Job}
 * @param capacity how many the instance runs at a time; 0 if it leaves them to other instances
 * @param concurrency the limit for all instances together; 0 for none
 * @param concurrencyPerKey the same for the tasks with one concurrency key; 0 for the default of one
 */
public record MethodOffer(
        String name, List<String> jobs, boolean isDurable, int capacity, int concurrency, int concurrencyPerKey) {

    public MethodOffer {
        Objects.requireNonNull(name);
        jobs = List.copyOf(jobs);
    }

    public MethodOffer(String name, List<String> jobs, boolean isDurable, int capacity, int concurrency) {
        this(name, jobs, isDurable, capacity, concurrency, 0);
    }

    /** A scheduler that gives each method a queue of its own. */
    public interface Receiver {

        /** Replaces the methods of this instance. */
        void offer(List<MethodOffer> methods);

        /** Whether this instance claims jobs in competition with others, and so should offer only the room that it has at the moment. */
        default boolean competesForJobs() {
            return false;
        }
    }
}
