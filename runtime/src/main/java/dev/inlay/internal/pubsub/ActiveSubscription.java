package dev.inlay.internal.pubsub;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.ComponentSubscription;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** A subscription to a topic whose messages are delivered. Thread-safe. */
final class ActiveSubscription implements InternalSubscription, ComponentSubscription.Subscriber<MessageBroker> {

    private static final Logger LOG = LoggerFactory.getLogger(ActiveSubscription.class);

    private final BlockContext context;
    private final DeliveryFactory deliveries;
    private final ComponentSubscription<MessageBroker> session;

    /** Gets the messages instead of the application, which then needs no right to the topic; null for the application. */
    private final @Nullable MessageHandler internal;

    /** The handler for the current routes. */
    private final Function<Subscription, MessageHandler> handlers;

    private volatile Subscription subscription;
    private volatile MessageHandler delivery;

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
        this.session = new ComponentSubscription<>(context.components(), context.time(), previous, this);
        this.internal = internal;
        this.subscription = subscription;
        this.handlers = internal == null
                ? deliveries.handlers(subscription, session::isStopped, session.stopRequest())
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

    /** Delivers a message that does not come from the broker. */
    Mono<Void> deliver(BrokerMessage message) {
        return Mono.defer(() -> delivery.handle(message));
    }

    void start() {
        session.start();
    }

    @Override
    public void logInterruption(String reason) {
        LOG.warn(
                "The subscription to topic {} in {} is interrupted: {}",
                subscription.topic(),
                subscription.pubsub(),
                reason);
    }

    @Override
    public ComponentHandle<MessageBroker> find() {
        ComponentHandle<MessageBroker> handle = context.components().find(MessageBroker.class, subscription.pubsub());
        if (handle == null) {
            throw context.components().notFoundError(MessageBroker.class, subscription.pubsub());
        }
        if (internal == null) {
            TopicScopes.of(handle.context())
                    .checkSubscription(subscription.pubsub(), context.app().appId(), subscription.topic());
        }
        return handle;
    }

    @Override
    public Mono<Void> subscribe(ComponentContext component, MessageBroker broker, Mono<Void> stopSignal) {
        String prefix = TopicScopes.prefix(component);
        SubscribeRequest request = new SubscribeRequest(
                prefix + subscription.topic(), "", subscription.metadata(), batchSize(broker), stopSignal);
        TopicScopes scopes = TopicScopes.of(component);
        MessageHandler permitted =
                message -> internal == null && scopes.hidesFrom(context.app().appId(), message.topic())
                        ? Mono.empty()
                        : deliveries.publisher().cipher().receive(message, component, delivery::handle);
        return deliveries
                .deadLetters(subscription)
                .keep(broker, prefix)
                .then(Mono.defer(
                        () -> broker.subscribe(request, message -> permitted.handle(withoutPrefix(message, prefix)))));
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
        return session.stop();
    }

    /** Ends at once. The broker delivers the messages in progress again. */
    void cancel() {
        session.cancel();
    }
}
