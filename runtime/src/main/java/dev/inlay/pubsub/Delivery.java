package dev.inlay.pubsub;

import dev.inlay.block.BlockContext;
import dev.inlay.codec.CodecException;
import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.delivery.MessagePosition;
import dev.inlay.message.MessageHeaders;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Delivers the messages of one subscription. The returned publisher completes when the broker may forget the message, and
 * fails when the broker should deliver it again.
 *
 * <p>What the application does not accept goes to the dead letter topic, if there is one. An event that only another instance has a
 * route for goes back to the broker instead.
 */
final class Delivery implements MessageBroker.MessageHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);

    private static final DeliveryStatus NO_ROUTE = DeliveryStatus.dropped("no route of the subscription matches");

    private static final Duration HAND_BACK_LOG_INTERVAL = Duration.ofMinutes(1);

    private final Subscription subscription;
    private final RoutingRules rules;
    private final Predicate<EventEnvelope> isForOtherInstance;
    private final BlockContext context;
    private final EventSender sender;
    private final DeadLetters deadLetters;
    private final BooleanSupplier isStopping;
    private final boolean isRaw;
    private final boolean skipsFailedRules;
    private final RateLimit handBackLog;

    /**
     * @param isStopping whether the subscription is ending, possibly together with the application
     * @param skipsFailedRules whether a rule that cannot be evaluated leaves the event to the next route, also if
     *     the event could be kept as a dead letter
     */
    Delivery(
            Subscription subscription,
            BlockContext context,
            EventSender sender,
            DeadLetters deadLetters,
            PeerRules peers,
            BooleanSupplier isStopping,
            boolean skipsFailedRules) {
        this.subscription = subscription;
        this.rules = new RoutingRules(subscription.routes());
        this.isForOtherInstance = peers.handBackTest(subscription, rules);
        this.context = context;
        this.sender = sender;
        this.deadLetters = deadLetters;
        this.isStopping = isStopping;
        this.skipsFailedRules = skipsFailedRules;
        this.isRaw = subscription.isRaw();
        this.handBackLog = new RateLimit(HAND_BACK_LOG_INTERVAL, context.time());
    }

    @Override
    public Mono<Void> handle(BrokerMessage message) {
        if (DeadLetterMetadata.isRequeued(message.metadata())) {
            return Mono.empty();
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
                .flatMap(status -> status.isUndeliverable()
                        ? deadLetters.addUndeliverable(message, status.rejection())
                        : deadLetters.add(message, status.rejection()));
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
            if (isForOtherInstance.test(event)) {
                return handBack(message, event);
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
                ? notSent(message, event.trace(), Mono.just(NO_ROUTE))
                : sender.send(new ReceivedEvent(subscription.pubsub(), message, event, isRaw, path));
    }

    /** Logs now and then, because later events can wait behind this one until the instance stops. */
    private Mono<DeliveryStatus> handBack(BrokerMessage message, EventEnvelope event) {
        if (handBackLog.tryAcquire()) {
            LOG.info(
                    "Events of topic {} in {} wait for another instance, which has a route for them",
                    message.topic(),
                    subscription.pubsub());
        }
        return notSent(message, event.trace(), Mono.error(new HandBackException()));
    }

    /** An event that would be lost because a rule fails goes to the next route instead. */
    private @Nullable String route(BrokerMessage message, EventEnvelope event) {
        try {
            return rules.path(event::toRoutedJson, skipsFailedRules);
        } catch (IllegalArgumentException failure) {
            if (skipsFailedRules || deadLetters.keepsUndeliverable(message)) {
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
                    "A message of topic {} in {}{} is not delivered again: {}; {}",
                    message.topic(),
                    subscription.pubsub(),
                    MessagePosition.forLog(view),
                    logged,
                    deadLetters.fateOfUndeliverable(message));
            return notSent(message, MessageHeaders.empty(), Mono.just(DeliveryStatus.undeliverable(reason)));
        });
    }

    /** Counts an event that the application does not get. */
    private Mono<DeliveryStatus> notSent(BrokerMessage message, MessageHeaders trace, Mono<DeliveryStatus> result) {
        return context.telemetry()
                .observeInbound(PubsubBlock.DELIVERY, subscription.pubsub(), message.topic(), trace, headers -> result);
    }
}
