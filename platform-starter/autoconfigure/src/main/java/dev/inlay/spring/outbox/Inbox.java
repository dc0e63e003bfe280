package dev.inlay.spring.outbox;

import dev.inlay.annotation.InternalApi;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.time.BlockingCalls;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * Tells events that were handled before from new ones, in the transaction that handles them: a rollback also takes back that the
 * event was there. For JDBC and JPA; with R2DBC, use {@link ReactiveInbox}. Thread-safe.
 */
public final class Inbox {

    private final List<InboxTable> tables;

    /** @param tables one in each database. That of the caller's transaction is used */
    @InternalApi
    public Inbox(List<InboxTable> tables) {
        this.tables = List.copyOf(tables);
    }

    /**
     * Whether no committed transaction has asked for this event before. If another one is asking at the same time, this waits
     * for its end. Always true for an event without an id.
     *
     * @throws IllegalStateException outside of a transaction
     */
    public boolean firstTime(CloudEvent<?> event) {
        return await(InboxTable.add(event, tables));
    }

    /**
     * The same for any id. If several methods handle the same event, each needs ids of its own.
     *
     * @param id at most 500 characters
     */
    public boolean firstTime(String id) {
        return await(InboxTable.add(id, tables));
    }

    private static boolean await(Mono<Boolean> question) {
        return Boolean.TRUE.equals(BlockingCalls.await(question, "a question to the inbox", "ReactiveInbox"));
    }
}
