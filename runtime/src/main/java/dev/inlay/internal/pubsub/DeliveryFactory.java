package dev.inlay.internal.pubsub;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Creates what handles the messages of subscriptions.
 *
 * @param receiver gets the events of subscriptions without batches
 */
record DeliveryFactory(BlockContext context, Publisher publisher, EventReceiver receiver, PeerRules peers) {

    /** With rules of its own, which know no other instance until they get a directory. */
    DeliveryFactory(BlockContext context, Publisher publisher, EventReceiver receiver) {
        this(context, publisher, receiver, new PeerRules(context));
    }

    /** Delivers to the application. */
    static DeliveryFactory ofApplication(BlockContext context, Publisher publisher, EventHandlers handlers) {
        return new DeliveryFactory(context, publisher, new AppReceiver(context, handlers));
    }

    /**
     * Creates the handlers of a subscription, for each change of its routes. They have the same sender, so that no event overtakes
     * one that is still waiting or on its way.
     *
     * @param isStopping whether the subscription is ending
     * @param stop completes when it begins to end
     */
    Function<Subscription, MessageHandler> handlers(
            Subscription subscription, BooleanSupplier isStopping, Mono<Void> stop) {
        EventSender sender = sender(subscription, stop);
        return current -> handler(current, sender, isStopping);
    }

    private EventSender sender(Subscription subscription, Mono<Void> stop) {
        Subscription.Batches batches = subscription.batches();
        return batches != null && receiver instanceof AppReceiver application
                ? new BatchSender(subscription, batches, context, application, stop)
                : new SingleSender(context, receiver, new InboundPolicy(context, subscription));
    }

    private MessageHandler handler(Subscription subscription, EventSender sender, BooleanSupplier isStopping) {
        boolean isOfMethods =
                receiver instanceof AppReceiver methods && methods.handlers().isRegistered(subscription);
        ListenerContract contract =
                receiver instanceof AppReceiver methods ? methods.handlers().contract(subscription) : null;
        return new Delivery(
                subscription, context, sender, deadLetters(subscription), peers, isStopping, isOfMethods, contract);
    }

    DeadLetters deadLetters(Subscription subscription) {
        return new DeadLetters(subscription, publisher, context);
    }
}
