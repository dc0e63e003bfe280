package dev.inlay.internal.pubsub;

import static dev.inlay.internal.pubsub.Subscription.DEAD_LETTER_GROUP;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The dead letters of one subscription, in a topic that it may share with others.
 *
 * <p>One consumer group keeps all dead letters of the topic, and a broker such as Kafka acknowledges only in order. So those of
 * other subscriptions are requeued: published to the same topic before they are acknowledged.
 *
 * @param isOwn selects the dead letters of the subscription
 */
record DeadLetterQueue(
        MessageBroker broker,
        ComponentContext component,
        DeadLetterFormat format,
        Predicate<BrokerMessage> isOwn,
        EventCipher cipher,
        TimeSource time) {

    /** How much a count may read: the dashboard asks for it repeatedly, and waits two seconds. */
    private static final int COUNT_MESSAGES = 1000;

    private static final long COUNT_BYTES = 4 << 20;
    private static final Duration COUNT_TIME = Duration.ofMillis(700);

    /** The name of the dead letter topic in the broker. */
    String topic() {
        return TopicScopes.prefix(component) + format.subscription().deadLetterTopic();
    }

    /** The dead letters of all subscriptions; empty if the broker cannot tell. */
    Mono<Long> total() {
        return broker.countWaiting(topic(), DEAD_LETTER_GROUP);
    }

    /** The total without those that a short scan finds to be others'. Never less than the subscription has. */
    Mono<Long> count(long total) {
        AtomicLong bytes = new AtomicLong();
        return peek(Math.min(total, COUNT_MESSAGES))
                .takeUntil(letter -> bytes.addAndGet(letter.data().length) >= COUNT_BYTES)
                .take(COUNT_TIME, time.scheduler())
                .onErrorComplete()
                .filter(isOwn.negate())
                .count()
                .map(others -> total - others);
    }

    Flux<BrokerMessage> first(int limit) {
        return total().defaultIfEmpty((long) limit)
                .flatMapMany(this::peek)
                .filter(isOwn)
                .take(limit)
                .concatMap(cipher::readable);
    }

    private Flux<BrokerMessage> peek(long limit) {
        return limit == 0
                ? Flux.empty()
                : broker.peek(topic(), DEAD_LETTER_GROUP, (int) Math.min(limit, Integer.MAX_VALUE));
    }

    /** @param progress is called for each dead letter that has been replayed */
    Mono<Void> replay(Runnable progress) {
        Subscription subscription = format.subscription();
        String origin = TopicScopes.prefix(component) + subscription.topic();
        // Without its consumer group, as before its first start, the broker would confirm events that nobody gets.
        Mono<Void> subscriber = Mono.defer(() -> {
            TopicScopes.of(component).checkSubscription(subscription.pubsub(), format.appId(), subscription.topic());
            return broker.createGroup(new SubscribeRequest(origin, "", subscription.metadata(), 1, Mono.never()))
                    .onErrorMap(error -> notPublished(subscription.topic(), error));
        });
        return take(
                subscriber,
                letter -> cipher.decrypt(letter)
                        .onErrorMap(error -> notPublished(subscription.topic(), error))
                        .flatMap(plain -> cipher.send(
                                format.replayed(plain, origin, PeerRules.group(subscription, component)),
                                component,
                                sent -> publish(sent, subscription.topic())))
                        .doOnSuccess(done -> progress.run()));
    }

    /** @param progress is called for each dead letter that has been discarded */
    Mono<Void> discard(Runnable progress) {
        return take(Mono.empty(), letter -> Mono.fromRunnable(progress));
    }

    private Mono<Void> take(Mono<Void> preparation, MessageHandler action) {
        String change = RandomIds.uuid();
        MessageHandler handler = letter -> isOwn.test(letter)
                ? action.handle(letter)
                : publish(
                        DeadLetterFormat.requeued(letter, topic(), change),
                        format.subscription().deadLetterTopic());
        LimitedReceiver receiver = new LimitedReceiver(
                handler, letter -> change.equals(letter.metadata().get(DeadLetterMetadata.REQUEUED)), time);
        return total().filterWhen(this::mayHaveOwn)
                .flatMap(total -> preparation.then(
                        Mono.defer(() -> receiver.receive(broker, topic(), DEAD_LETTER_GROUP, total))));
    }

    /** False if all are known to be others', which then need not be requeued. */
    private Mono<Boolean> mayHaveOwn(long total) {
        return peek(total).takeWhile(isOwn.negate()).count().map(others -> others < total);
    }

    private Mono<Void> publish(BrokerMessage message, String topic) {
        return broker.publish(message).onErrorMap(error -> notPublished(topic, error));
    }

    private InlayException notPublished(String topic, Throwable error) {
        return InlayException.of(
                PubsubError.PUBLISH, topic, format.subscription().pubsub(), ErrorMessages.of(error));
    }
}
