package dev.inlay.spring.outbox;

import dev.inlay.annotation.InternalApi;
import dev.inlay.pubsub.CloudEvent;
import java.util.List;
import reactor.core.publisher.Mono;

/** {@link Inbox} for R2DBC. Thread-safe. */
public final class ReactiveInbox {

    private final List<InboxTable> tables;

    @InternalApi
    public ReactiveInbox(InboxTable table) {
        this(List.of(table));
    }

    /** @param tables one in each database. That of the caller's transaction is used */
    @InternalApi
    public ReactiveInbox(List<InboxTable> tables) {
        this.tables = List.copyOf(tables);
    }

    /**
     * Whether no committed transaction has asked for this event before. Fails with {@link IllegalStateException} outside of a
     * transaction. Always true for an event without an id.
     */
    public Mono<Boolean> firstTime(CloudEvent<?> event) {
        return InboxTable.add(event, tables);
    }

    /**
     * The same for any id. If several methods handle the same event, each needs ids of its own.
     *
     * @param id at most 500 characters
     */
    public Mono<Boolean> firstTime(String id) {
        return InboxTable.add(id, tables);
    }
}
