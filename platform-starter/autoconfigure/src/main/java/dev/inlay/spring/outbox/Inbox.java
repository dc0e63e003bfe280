package dev.inlay.spring.outbox;

import dev.inlay.annotation.InternalApi;
import dev.inlay.internal.time.BlockingCalls;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.internal.inbox.InboxTable;
import dev.inlay.spring.internal.transaction.ThreadTransaction;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * A bean that deduplicates events for a listener that uses JDBC or JPA. With R2DBC, use {@link ReactiveInbox}.
 *
 * <p>The inbox records the id of an event in a database table, in the transaction that handles the event. A rollback
 * also removes the record, so the redelivered event counts as new. Records are deleted after
 * {@code inlay.inbox.retention}, which is seven days by default. The inbox is thread-safe.
 */
public final class Inbox {

    private final List<InboxTable> tables;

    /**
     * Creates the bean. Applications inject the auto-configured bean instead of calling this constructor.
     *
     * @param tables one table in each database, of which the one in the caller's transaction is used
     */
    @InternalApi
    public Inbox(List<InboxTable> tables) {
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
    public boolean firstTime(CloudEvent<?> event) {
        return await(InboxTable.add(event, tables));
    }

    /**
     * Records an id of your choice in the current transaction, and tells whether the id is new. Use it for events that
     * have no id. Also use it if several methods handle the same event, because each method then needs ids of its own.
     *
     * @param id the id, which is compared exactly
     * @return {@code true} if no committed transaction has recorded the id
     * @throws IllegalStateException if there is no transaction
     */
    public boolean firstTime(String id) {
        return await(InboxTable.add(id, tables));
    }

    private static boolean await(Mono<Boolean> question) {
        boolean isNew = Boolean.TRUE.equals(BlockingCalls.await(question, "a question to the inbox", "ReactiveInbox"));
        ThreadTransaction transaction = ThreadTransaction.current();
        if (isNew && transaction != null) {
            transaction.noteInboxRecord();
        }
        return isNew;
    }
}
