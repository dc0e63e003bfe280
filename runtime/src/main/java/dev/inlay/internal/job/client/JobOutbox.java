package dev.inlay.internal.job.client;

import dev.inlay.pubsub.PublishRequest;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Where changes of jobs wait for a commit, or for earlier changes. */
public interface JobOutbox {

    /** The topic of a change that may concern any job. Other changes concern the same job only if their topics are equal. */
    String ANY_JOB = "jobs";

    /**
     * Stores a change if it has to wait, and tells whether it did. Otherwise the client makes the change at once.
     *
     * @param topic that of the change
     * @param change throws if the change cannot be stored
     */
    Mono<Boolean> offer(String topic, Supplier<PublishRequest> change);

    /** @param read runs before a change is stored outside a transaction, because that change may be applied at once */
    default Mono<Boolean> offer(String topic, Supplier<PublishRequest> change, Mono<?> read) {
        return offer(topic, change);
    }

    /** Wraps a read, so that a change that follows it in a reactive chain is still in the caller's transaction. */
    default <T> Flux<T> keepTransaction(Flux<T> read) {
        return read;
    }
}
