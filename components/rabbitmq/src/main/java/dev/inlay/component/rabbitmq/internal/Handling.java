package dev.inlay.component.rabbitmq.internal;

import dev.inlay.component.rabbitmq.internal.Unsettled.Entry;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.delivery.AfterFailure;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.EventSource;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Turns the results of a subscription's handler into settlements. Thread-safe. */
final class Handling implements EventSource<Entry> {

    private static final Logger LOG = LoggerFactory.getLogger(Handling.class);

    /** After so many failures the standard back-off has its longest pause. */
    private static final int MANY_FAILURES = 7;

    private final MessageHandler handler;
    private final TimeSource time;
    private final BiConsumer<Entry, Settlement> settle;
    private final Runnable onChange;
    private final Settlement afterFailure;

    /** A requeued message loses its place. */
    private final boolean isOrdered;

    /** It also loses the state of its back-off. */
    private final boolean hasOwnBackoff;

    private volatile boolean isStopping;

    Handling(
            RabbitSettings settings,
            SubscribeRequest request,
            MessageHandler handler,
            TimeSource time,
            BiConsumer<Entry, Settlement> settle,
            Runnable onChange) {
        this.handler = handler;
        this.time = time;
        this.settle = settle;
        this.onChange = onChange;
        // A dead letter that cannot be published again must not be lost.
        this.afterFailure =
                request.group().equals(Subscription.DEAD_LETTER_GROUP) ? Settlement.REQUEUE : settings.afterFailure();
        this.isOrdered = settings.isSingle();
        this.hasOwnBackoff = DeliverySettings.setsBackoff(request.metadata());
    }

    /** From now on no message is given up: an application that is ending has not rejected it. */
    void stop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    /** A message without key that was handed back or keeps failing is requeued instead, since another instance may be able to handle it. */
    Mono<Void> handle(Entry entry) {
        boolean isForOthers =
                entry.isHandedBack() || (!hasOwnBackoff && entry.isFailingFor(Backoff.STANDARD.max(), time));
        if (isForOthers && mayRequeue(entry)) {
            settle.accept(entry, Settlement.REQUEUE);
            return Mono.empty();
        }
        return handler.handle(entry.message());
    }

    private boolean mayRequeue(Entry entry) {
        return !isOrdered && key(entry) == null && !entry.isPinned();
    }

    @Override
    public @Nullable String key(Entry entry) {
        return entry.message().key();
    }

    @Override
    public long size(Entry entry) {
        return entry.message().data().length;
    }

    @Override
    public int failures(Entry entry) {
        return !hasOwnBackoff && mayRequeue(entry) && entry.isRedelivered() ? MANY_FAILURES : 0;
    }

    @Override
    public void acknowledge(Entry entry) {
        settle.accept(entry, Settlement.ACKNOWLEDGE);
    }

    @Override
    public AfterFailure failed(Entry entry, Throwable error) {
        if (error instanceof UndeliverableException) {
            settle.accept(entry, Settlement.REJECT);
            return AfterFailure.SKIP;
        }
        if (isStopping || afterFailure == Settlement.REQUEUE) {
            entry.failed();
            return AfterFailure.RETRY;
        }
        LOG.warn(
                "A message of topic {} is given up because its handler failed: {}",
                entry.message().topic(),
                ErrorMessages.of(error));
        settle.accept(entry, afterFailure);
        return AfterFailure.SKIP;
    }

    @Override
    public AfterFailure handedBack(Entry entry) {
        entry.handedBack();
        return AfterFailure.RETRY;
    }

    @Override
    public void changed() {
        onChange.run();
    }
}
