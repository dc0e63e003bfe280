package dev.inlay.internal.job.control;

import dev.inlay.internal.schedule.JobTarget;
import java.util.List;
import reactor.core.publisher.Mono;

/** Reads the names of stored jobs through the index of their keys. An extension of the schedulers whose store this process reads itself. */
public interface JobInventory {

    /**
     * The names of the first jobs of a target, due or not, in the order of their keys. An actor without id stands for all actors of its type.
     *
     * @param prefix what the names begin with; empty for a type of actors
     * @param after only greater names; at least the prefix
     */
    Mono<List<String>> names(JobTarget target, String prefix, String after, int limit);
}
