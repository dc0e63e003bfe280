package dev.inlay.spring.outbox;

import dev.inlay.pubsub.CloudEvent;

/**
 * A bean that deduplicates events for a listener that uses JDBC or JPA. With R2DBC, use {@link ReactiveInbox}.
 *
 * <p>The inbox records the id of an event in a database table, in the transaction that handles the event. A rollback
 * also removes the record, so the redelivered event counts as new. Records are deleted after
 * {@code inlay.inbox.retention}, which is seven days by default. The inbox is thread-safe.
 */
public interface Inbox {

    /**
     * Records an event in the current transaction, and tells whether the event is new. If another transaction is
     * recording the same event, the call waits until that transaction has ended.
     *
     * @param event the event, which is identified by its source, its id and its topic
     * @return {@code true} if no committed transaction has recorded the event, and always {@code true} for an event
     *     without an id
     * @throws IllegalStateException if there is no transaction
     */
    boolean firstTime(CloudEvent<?> event);

    /**
     * Records an id of your choice in the current transaction, and tells whether the id is new. Use it for events that
     * have no id. Also use it if several methods handle the same event, because each method then needs ids of its own.
     *
     * @param id the id, which is compared exactly
     * @return {@code true} if no committed transaction has recorded the id
     * @throws IllegalStateException if there is no transaction
     */
    boolean firstTime(String id);
}
