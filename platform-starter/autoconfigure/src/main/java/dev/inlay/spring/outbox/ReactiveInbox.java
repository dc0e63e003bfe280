package dev.inlay.spring.outbox;

import dev.inlay.pubsub.CloudEvent;
import reactor.core.publisher.Mono;

/**
 * A bean that deduplicates events for a listener that uses R2DBC. With JDBC or JPA, use {@link Inbox}, whose
 * documentation describes how events are recorded.
 *
 * <p>A method does its work when its result is subscribed to, and signals the exceptions that it documents as the error
 * of that result. The inbox is thread-safe.
 */
public interface ReactiveInbox {

    /**
     * Records an event in the current transaction, and tells whether the event is new. If another transaction is
     * recording the same event, the call waits until that transaction has ended.
     *
     * @param event the event, which is identified by its source, its id and its topic
     * @return {@code true} if no committed transaction has recorded the event, and always {@code true} for an event
     *     without an id
     * @throws IllegalStateException if there is no transaction
     */
    Mono<Boolean> firstTime(CloudEvent<?> event);

    /**
     * Records an id of your choice in the current transaction, and tells whether the id is new. Use it for events that
     * have no id. Also use it if several methods handle the same event, because each method then needs ids of its own.
     *
     * @param id the id, which is compared exactly
     * @return {@code true} if no committed transaction has recorded the id
     * @throws IllegalStateException if there is no transaction
     */
    Mono<Boolean> firstTime(String id);
}
