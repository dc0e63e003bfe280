package dev.inlay.spring.internal.inbox;

import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.outbox.ReactiveInbox;
import java.util.List;
import reactor.core.publisher.Mono;

/** @param tables one table in each database, of which the one in the caller's transaction is used */
public record R2dbcInbox(List<InboxTable> tables) implements ReactiveInbox {

    @Override
    public Mono<Boolean> firstTime(CloudEvent<?> event) {
        return noted(InboxTable.add(event, tables));
    }

    @Override
    public Mono<Boolean> firstTime(String id) {
        return noted(InboxTable.add(id, tables));
    }

    private static Mono<Boolean> noted(Mono<Boolean> question) {
        return question.delayUntil(isNew -> isNew ? ReactiveInboxRecord.note() : Mono.empty());
    }
}
