package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.delivery.MessagePosition;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Delivers the messages of one subscription. The returned publisher completes when the broker may forget the message, and
 * fails when the broker should deliver it again.
 *
 * <p>What the application does not accept goes to the dead letter topic, if there is one. An event that only another instance has a
 * route for, or that only another instance can read, goes back to the broker instead.
 */
final class Delivery implements MessageBroker.MessageHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);

    private static final DeliveryStatus NO_ROUTE = DeliveryStatus.dropped("no route of the subscription matches");

    private static final DeliveryStatus OTHER_ROUTE = DeliveryStatus.unhandled(
            DeliveryStatus.Kind.UNREAD, "only another version of the application has a route for it");
    private static final DeliveryStatus UNKNOWN_ROUTE = DeliveryStatus.unhandled(
            DeliveryStatus.Kind.OF_OTHER_VERSION,
            "no route matches, and the routes of other instances are unknown (cure: a default route that ignores such events)");
    private static final String HAS_ROUTE = "which has a route for them";
    private static final Duration HAND_BACK_LOG_INTERVAL = Duration.ofMinutes(1);

    private final Subscription subscription;
    private final RoutingRules rules;
    private final PeerRules peers;
    private final PeerRules.Routes others;
    private final BlockContext context;
    private final EventSender sender;
    private final DeadLetters deadLetters;
    private final BooleanSupplier isStopping;
    private final boolean isRaw;
    private final boolean isOfListeners;
    private final @Nullable ListenerContract contract;
    private final RateLimit handBackLog;

    /**
     * @param isStopping whether the subscription is ending, possibly together with the application
     * @param isOfListeners whether the routes are those of this process. A rule that cannot be evaluated then leaves the event to
     *     the next route, also if the event could be kept as a dead letter
     * @param contract null unless the listeners are declared
     */
    Delivery(
            Subscription subscription,
            BlockContext context,
            EventSender sender,
            DeadLetters deadLetters,
            PeerRules peers,
            BooleanSupplier isStopping,
            boolean isOfListeners,
            @Nullable ListenerContract contract) {
        this.contract = contract;
        this.subscription = subscription;
        this.rules = new RoutingRules(subscription.routes());
        this.peers = peers;
        this.others = peers.routes(subscription, rules);
        this.context = context;
        this.sender = sender;
        this.deadLetters = deadLetters;
        this.isStopping = isStopping;
        this.isOfListeners = isOfListeners;
        this.isRaw = subscription.isRaw();
        this.handBackLog = new RateLimit(HAND_BACK_LOG_INTERVAL, context.time());
    }

    @Override
    public Mono<Void> handle(BrokerMessage message) {
        if (DeadLetterMetadata.isRequeued(message.metadata())) {
            return Mono.empty();
        } else if (message.metadata().get(DeadLetterMetadata.REPLAY_FOR) instanceof String subscriber) {
            return handleReplay(message, subscriber);
        }
        return Mono.defer(() -> deliver(message))
                .onErrorResume(error -> {
                    if (error instanceof HandBackException) {
                        return Mono.error(error);
                    }
                    LOG.warn(
                            "The application did not accept a message of topic {} in {}: {}",
                            message.topic(),
                            subscription.pubsub(),
                            ErrorMessages.of(error));
                    // An application that is ending has not rejected the message.
                    return deadLetters.isEnabled() && !isStopping.getAsBoolean()
                            ? Mono.just(DeliveryStatus.rejected(ErrorMessages.of(error)))
                            : Mono.error(error);
                })
                .filter(status -> !status.rejection().isEmpty())
                .flatMap(status -> settle(message, status));
    }

    private Mono<Void> handleReplay(BrokerMessage message, String subscriber) {
        // Applications with the same consumer group share each message, so either name is enough.
        if (!DeadLetterMetadata.names(subscriber, context.app().appId(), peers.group(subscription))) {
            return Mono.empty();
        }
        // The application may pass the metadata on to an event of its own, which is for all subscribers.
        Map<String, String> metadata = new HashMap<>(message.metadata());
        metadata.remove(DeadLetterMetadata.REPLAY_FOR);
        return handle(new BrokerMessage(message.topic(), message.data(), metadata));
    }

    private Mono<Void> settle(BrokerMessage message, DeliveryStatus status) {
        String reason = status.rejection();
        return switch (status.kind()) {
            case FINAL -> deadLetters.add(message, reason);
            case UNDELIVERABLE -> deadLetters.addUndeliverable(message, reason);
            case UNREAD ->
                isForRuleOfPeer(message) ? handBack(message, HAS_ROUTE) : deadLetters.addUnread(message, reason);
            case OF_OTHER_VERSION -> deadLetters.addUnread(message, reason);
            case LEFT -> handBack(message, "which can read them");
        };
    }

    /** The default route of an old version gets the events for which a new version has a rule, and with that another type. */
    private boolean isForRuleOfPeer(BrokerMessage message) {
        return peers.canHandBack(subscription)
                && others.hasOnlyMatch(EventEnvelope.received(message, subscription.pubsub(), isRaw));
    }

    private Mono<DeliveryStatus> deliver(BrokerMessage message) {
        EventEnvelope event;
        String path;
        try {
            event = EventEnvelope.received(message, subscription.pubsub(), isRaw);
            if (event.isExpired(context.time().now()) && !DeadLetterMetadata.isDeadLetter(message.metadata())) {
                LOG.warn("Event {} of topic {} has expired", event.text("id"), message.topic());
                return notSent(message, event.trace(), Mono.just(DeliveryStatus.rejected("it has expired")));
            }
            if (contract != null && others.hasOnlyMatch(event) && peers.redelivers(subscription)) {
                return notSent(message, event.trace(), handBack(message, HAS_ROUTE));
            } else if (others.hasOnlyRoute(event)) {
                return notSent(
                        message,
                        event.trace(),
                        peers.redelivers(subscription) ? handBack(message, HAS_ROUTE) : Mono.just(OTHER_ROUTE));
            }
            path = route(message, event);
        } catch (CodecException unreadable) {
            String cure = " (cure: the metadata rawPayload=true of the subscription, if it has no CloudEvent)";
            // The message of a parser quotes the payload, so it is not logged.
            return undeliverable(message, ErrorMessages.of(unreadable) + cure, "it is no valid CloudEvent" + cure);
        } catch (IllegalArgumentException invalid) {
            return undeliverable(message, ErrorMessages.of(invalid), ErrorMessages.of(invalid));
        }
        return path == null
                ? notSent(message, event.trace(), Mono.just(withoutRoute(event)))
                : sender.send(new ReceivedEvent(subscription.pubsub(), message, event, isRaw, path));
    }

    private DeliveryStatus withoutRoute(EventEnvelope event) {
        DeliveryStatus kept = contract == null ? null : contract.withoutRoute(event);
        if (kept != null) {
            return kept;
        }
        return deadLetters.isEnabled() || peers.knowsAllRules(subscription) ? NO_ROUTE : UNKNOWN_ROUTE;
    }

    /** Logs now and then, because later events can wait behind this one until the instance stops. */
    private <T> Mono<T> handBack(BrokerMessage message, String why) {
        if (handBackLog.tryAcquire()) {
            LOG.info(
                    "Events of topic {} in {} wait for another instance, {}",
                    message.topic(),
                    subscription.pubsub(),
                    why);
        }
        return Mono.error(new HandBackException());
    }

    /** An event that would be lost because a rule fails goes to the next route instead. */
    private @Nullable String route(BrokerMessage message, EventEnvelope event) {
        try {
            return rules.path(event::toRoutedJson, isOfListeners);
        } catch (IllegalArgumentException failure) {
            if (isOfListeners || deadLetters.hasPlaceFor(message)) {
                throw failure;
            }
            String next = rules.path(event::toRoutedJson, true);
            LOG.warn(
                    "An event of topic {} in {} takes the next route, {}, because the subscription has no deadLetterTopic: {}",
                    message.topic(),
                    subscription.pubsub(),
                    next,
                    ErrorMessages.of(failure));
            return next;
        }
    }

    /** Each attempt would fail in the same way, and the message would hold up those behind it for ever. */
    private Mono<DeliveryStatus> undeliverable(BrokerMessage message, String reason, String logged) {
        return Mono.deferContextual(view -> {
            LOG.warn(
                    "A message of topic {} in {}{} is not delivered again: {}",
                    message.topic(),
                    subscription.pubsub(),
                    MessagePosition.forLog(view),
                    logged);
            return notSent(message, MessageHeaders.empty(), Mono.just(DeliveryStatus.undeliverable(reason)));
        });
    }

    /** Counts an event that the application does not get. */
    private Mono<DeliveryStatus> notSent(BrokerMessage message, MessageHeaders trace, Mono<DeliveryStatus> result) {
        return context.telemetry()
                .observeInbound(PubsubBlock.DELIVERY, subscription.pubsub(), message.topic(), trace, headers -> result);
    }
}
