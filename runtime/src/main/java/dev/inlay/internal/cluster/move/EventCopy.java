package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.pubsub.BacklogSource;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.pubsub.sql.SqlBroker;
import dev.inlay.pubsub.BrokerMessage;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Copies the events that wait for an application, and its dead letters, in their order. Other consumer groups get none of them.
 *
 * @param isResumed whether the cluster may have copies from an earlier attempt
 */
record EventCopy(
        BacklogSource source, SqlBroker target, AppIdentity app, boolean isResumed, MoveLock lock, MoveCounts counts) {

    private static final String OWN_GROUP = "";

    /** Whether there is anything to copy. */
    static Mono<Boolean> hasMessages(BacklogSource source, AppIdentity app) {
        return Flux.just(OWN_GROUP, Subscription.DEAD_LETTER_GROUP)
                .concatMap(group -> source.topics(group)
                        .concatMap(topic -> source.waiting(topic, group))
                        .filter(each -> isOwn(each.message(), group, app)))
                .hasElements();
    }

    Mono<Void> copy() {
        return copy(OWN_GROUP, MoveCounts.Kind.EVENTS)
                .then(copy(Subscription.DEAD_LETTER_GROUP, MoveCounts.Kind.DEAD_LETTERS));
    }

    private Mono<Void> copy(String group, MoveCounts.Kind kind) {
        return source.topics(group).concatMap(topic -> copy(topic, group, kind)).then();
    }

    private Mono<Void> copy(String topic, String group, MoveCounts.Kind kind) {
        Flux<BacklogSource.Waiting> waiting =
                source.waiting(topic, group).filter(each -> isOwn(each.message(), group, app));
        Flux<BacklogSource.Waiting> missing = EarlierCopies.among(
                        isResumed ? target.peek(topic, group, Integer.MAX_VALUE) : Flux.empty())
                .flatMapMany(copies -> waiting.filter(each -> {
                    boolean isCopied = copies.claim(each.message());
                    counts.add(kind, isCopied ? 1 : 0);
                    return !isCopied;
                }));
        // Also if nothing waits, so that the group misses no event of an application that has moved earlier.
        return target.createGroup(topic, group)
                .thenMany(TransactionBatches.of(missing, each -> each.message().data().length))
                .concatMap(
                        batch -> lock.confirm()
                                .then(Mono.defer(() -> target.addToGroup(topic, group, batch)))
                                .doOnSuccess(done -> counts.add(kind, batch.size())),
                        0)
                .then();
    }

    /** Applications share the group of dead letters. */
    private static boolean isOwn(BrokerMessage message, String group, AppIdentity app) {
        String owner = message.metadata().get(DeadLetterMetadata.APP_ID);
        return group.equals(OWN_GROUP) || owner == null || owner.equals(DeadLetterMetadata.escaped(app.appId()));
    }
}
