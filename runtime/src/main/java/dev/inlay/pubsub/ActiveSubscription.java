package dev.inlay.pubsub;

import dev.inlay.block.BlockContext;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentHandle;
import dev.inlay.error.ErrorMessages;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.time.Sessions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A subscription whose messages are delivered. It subscribes again whenever the broker ends the subscription, the connection
 * is lost or the component is replaced, after a pause that grows while attempts fail.
 *
 * <p>Thread-safe.
 */
final class ActiveSubscription implements InternalSubscription {

    private static final Logger LOG = LoggerFactory.getLogger(ActiveSubscription.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    /** Short enough for events to flow within 5 seconds after a failover. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    /** Dapr's limit for calls in progress when a subscription stops. */
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(30);

    private final BlockContext context;
    private final DeliveryFactory deliveries;
    private final Mono<Void> previous;

    /** Gets the messages instead of the application, which then needs no right to the topic; null for the application. */
    private final @Nullable MessageHandler internal;

    /** The handler for the current routes. */
    private final Function<Subscription, MessageHandler> handlers;

    private final Disposable.Swap work = Disposables.swap();
    private final Disposable.Swap changes = Disposables.swap();

    /** Tells the broker to stop. */
    private final Sinks.Empty<Void> stopRequest = Sinks.empty();

    /** Completes when the broker has stopped. */
    private final Sinks.Empty<Void> end = Sinks.empty();

    /** Cached, so that a caller who stops waiting does not cancel the deliveries in progress. */
    private final Mono<Void> stop = Mono.defer(this::drain).cache();

    private volatile Subscription subscription;
    private volatile MessageHandler delivery;
    private volatile boolean stopped;

    /** Whether no attempt is in progress, and the next one is still to come. */
    private volatile boolean isPausing = true;

    /** Whether the component has ended the last attempt, because there is a new version of it. */
    private volatile boolean isReplaced;

    private @Nullable String loggedReason;

    /** @param previous completes when an earlier subscription to the topic has ended, so that messages stay in order */
    ActiveSubscription(
            Subscription subscription, BlockContext context, DeliveryFactory deliveries, Mono<Void> previous) {
        this(subscription, context, deliveries, previous, null);
    }

    private ActiveSubscription(
            Subscription subscription,
            BlockContext context,
            DeliveryFactory deliveries,
            Mono<Void> previous,
            @Nullable MessageHandler internal) {
        this.context = context;
        this.deliveries = deliveries;
        this.previous = previous;
        this.internal = internal;
        this.subscription = subscription;
        this.handlers = internal == null
                ? deliveries.handlers(subscription, () -> stopped, stopRequest.asMono())
                : any -> internal;
        this.delivery = handlers.apply(subscription);
    }

    /** A subscription of the runtime itself, which takes many messages at a time. */
    static ActiveSubscription internal(
            String pubsub, String topic, BlockContext context, DeliveryFactory deliveries, MessageHandler handler) {
        Subscription subscription = new Subscription(
                pubsub, topic, List.of(), "", Map.of(), Subscription.Batches.DEFAULT, Subscription.Type.PROGRAMMATIC);
        return new ActiveSubscription(subscription, context, deliveries, Mono.empty(), handler);
    }

    Subscription subscription() {
        return subscription;
    }

    /** Uses other routes. The broker does not notice, so no message can be lost or delivered twice. */
    void reroute(Subscription changed) {
        delivery = handlers.apply(changed);
        subscription = changed;
    }

    void start() {
        changes.update(context.components().onChange(this::retry));
        connect();
    }

    private void connect() {
        Mono<Void> sessions =
                Sessions.keepOpen(Mono.defer(this::subscribeOnce), FIRST_PAUSE, MAX_PAUSE, context.time());
        work.update(previous.then(sessions).subscribe());
    }

    /** Subscribes at once if the next attempt was to come later. */
    private void retry() {
        if (isPausing && !stopped) {
            connect();
        }
    }

    /** Never fails. */
    private Mono<Void> subscribeOnce() {
        long start = context.time().nanoTime();
        isPausing = false;
        return Mono.defer(this::subscribe)
                .repeat(() -> isReplaced && !stopped)
                .then()
                .doOnError(error -> log(
                        ErrorMessages.of(error),
                        Sessions.isStable(context.time().since(start))))
                .onErrorComplete()
                .doOnTerminate(() -> {
                    isPausing = true;
                    if (stopped) {
                        end.tryEmitEmpty();
                    }
                });
    }

    /** Logs a reason once while attempts keep failing for it, as for a component that does not exist. */
    private void log(String reason, boolean isNew) {
        if (isNew || !reason.equals(loggedReason)) {
            LOG.warn(
                    "The subscription to topic {} in {} is interrupted: {}",
                    subscription.topic(),
                    subscription.pubsub(),
                    reason);
        }
        loggedReason = reason;
    }

    private Mono<Void> subscribe() {
        isReplaced = false;
        ComponentHandle<MessageBroker> handle = context.components().find(MessageBroker.class, subscription.pubsub());
        if (handle == null) {
            return Mono.error(context.components().notFoundError(MessageBroker.class, subscription.pubsub()));
        }
        if (internal == null) {
            TopicScopes.of(handle.context())
                    .checkSubscription(subscription.pubsub(), context.app().appId(), subscription.topic());
        }
        MessageBroker ready = handle.ifReady();
        return (ready != null ? Mono.just(ready) : handle.whenReady()).flatMap(broker -> subscribe(handle, broker));
    }

    /** Ends when the subscription stops or the component is replaced; then the messages in progress are finished first. */
    private Mono<Void> subscribe(ComponentHandle<MessageBroker> handle, MessageBroker broker) {
        Sinks.Empty<Void> replaced = Sinks.empty();
        Sinks.Empty<Void> ended = Sinks.empty();
        Mono<Void> release = Mono.defer(() -> {
            isReplaced = true;
            replaced.tryEmitEmpty();
            return ended.asMono();
        });
        Mono<Void> stopOrReplaced = Mono.firstWithSignal(stopRequest.asMono(), replaced.asMono());
        return Mono.using(
                        () -> handle.beforeClose(release),
                        user -> subscribe(handle.context(), broker, stopOrReplaced),
                        Disposable::dispose)
                .doFinally(signal -> ended.tryEmitEmpty());
    }

    private Mono<Void> subscribe(ComponentContext component, MessageBroker broker, Mono<Void> stopSignal) {
        String prefix = TopicScopes.prefix(component);
        SubscribeRequest request = new SubscribeRequest(
                prefix + subscription.topic(), "", subscription.metadata(), batchSize(broker), stopSignal);
        return deliveries
                .deadLetters(subscription)
                .keep(broker, prefix)
                .then(Mono.defer(
                        () -> broker.subscribe(request, message -> delivery.handle(withoutPrefix(message, prefix)))));
    }

    /** The runtime's own messages stay in order with a broker in memory, which does not redeliver: speed does not matter there. */
    private int batchSize(MessageBroker broker) {
        Subscription.Batches batches = subscription.batches();
        return batches == null || (internal != null && !broker.redelivers()) ? 1 : batches.maxEvents();
    }

    private static BrokerMessage withoutPrefix(BrokerMessage message, String prefix) {
        return prefix.isEmpty() || !message.topic().startsWith(prefix)
                ? message
                : new BrokerMessage(message.topic().substring(prefix.length()), message.data(), message.metadata());
    }

    @Override
    public Mono<Void> stop() {
        return stop;
    }

    private Mono<Void> drain() {
        stopped = true;
        stopRequest.tryEmitEmpty();
        return (isPausing ? Mono.<Void>empty() : end.asMono())
                .timeout(DRAIN_LIMIT, Mono.empty(), context.time().scheduler())
                .then(Mono.fromRunnable(this::dispose));
    }

    /** Ends at once. The broker delivers the messages in progress again. */
    void cancel() {
        stopped = true;
        dispose();
        end.tryEmitEmpty();
    }

    private void dispose() {
        changes.dispose();
        work.dispose();
    }
}
