package dev.inlay.spring.outbox;

import dev.inlay.annotation.InternalApi;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.internal.inbox.InboxTable;
import dev.inlay.spring.internal.inbox.ReactiveInboxRecord;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * A bean that deduplicates events for a listener that uses R2DBC. With JDBC or JPA, use {@link Inbox}, whose
 * documentation describes how events are recorded.
 *
 * <p>A method does its work when its result is subscribed to, and signals the exceptions that it documents as the error
 * of that result. The inbox is thread-safe.
 */
public final class ReactiveInbox {

    private final List<InboxTable> tables;

    /**
     * Creates the bean for a single database.
     *
     * @param table the table that records the ids
     */
    @InternalApi
    public ReactiveInbox(InboxTable table) {
        this(List.of(table));
    }

    /**
     * Creates the bean. Applications inject the auto-configured bean instead of calling this constructor.
     *
     * @param tables one table in each database, of which the one in the caller's transaction is used
     */
    @InternalApi
    public ReactiveInbox(List<InboxTable> tables) {
        this.tables = List.copyOf(tables);
    }

    /**
     * Records an event in the current transaction, and tells whether the event is new. If another transaction is
     * recording the same event, the call waits until that transaction has ended.
     *
     * @param event the event, which is identified by its source, its id and its topic
     * @return {@code true} if no committed transaction has recorded the event, and always {@code true} for an event
     *     without an id
     * @throws IllegalStateException if there is no transaction
     */
    public Mono<Boolean> firstTime(CloudEvent<?> event) {
        return noted(InboxTable.add(event, tables));
    }

    /**
     * Records an id of your choice in the current transaction, and tells whether the id is new. Use it for events that
     * have no id. Also use it if several methods handle the same event, because each method then needs ids of its own.
     *
     * @param id the id, which is compared exactly
     * @return {@code true} if no committed transaction has recorded the id
     * @throws IllegalStateException if there is no transaction
     */
    public Mono<Boolean> firstTime(String id) {
        return noted(InboxTable.add(id, tables));
    }

    private static Mono<Boolean> noted(Mono<Boolean> question) {
        return question.delayUntil(isNew -> isNew ? ReactiveInboxRecord.note() : Mono.empty());
    }
}
