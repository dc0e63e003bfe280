package dev.inlay.spring.internal.inbox;

import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.internal.transaction.ThreadTransaction;
import dev.inlay.spring.outbox.Inbox;
import java.util.List;
import reactor.core.publisher.Mono;

/** @param tables one table in each database, of which the one in the caller's transaction is used */
public record JdbcInbox(List<InboxTable> tables) implements Inbox {

    @Override
    public boolean firstTime(CloudEvent<?> event) {
        return await(InboxTable.add(event, tables));
    }

    @Override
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
