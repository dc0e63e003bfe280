package dev.inlay.internal.pubsub;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.deadletter.KeptEvents;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.OwnDeadLetters.Place;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.FailureListener;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** The dead letters of one subscription: its dead letter topic, or the place that the broker has instead. */
final class DeadLetters {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);

    /** Dapr's limit. It does not depend on the time that the delivery has taken. */
    static final Duration LIMIT = Duration.ofSeconds(30);

    private final Subscription subscription;
    private final DeadLetterFormat format;
    private final Publisher publisher;
    private final BlockContext context;
    private final OwnDeadLetterTopic ownTopic;
    private final RateLimit keptLog;

    DeadLetters(Subscription subscription, Publisher publisher, BlockContext context) {
        this.format = new DeadLetterFormat(publisher.appId(), subscription);
        this.subscription = subscription;
        this.publisher = publisher;
        this.context = context;
        this.ownTopic = new OwnDeadLetterTopic(subscription, context.time());
        this.keptLog = new RateLimit(Duration.ofMinutes(1), context.time());
    }

    boolean isEnabled() {
        return !subscription.deadLetterTopic().isEmpty();
    }

    /** Publishes the message, with the reason in its metadata. Does nothing if the subscription has no dead letter topic. */
    Mono<Void> add(BrokerMessage message, String reason) {
        return isEnabled()
                ? publisher
                        .forward(subscription.pubsub(), format.letter(message, reason))
                        .timeout(LIMIT, context.time().scheduler())
                        .doOnSuccess(none -> count())
                : Mono.empty();
    }

    private void count() {
        FailureListener.of(context.telemetry()).deadLetterPublished(subscription.pubsub(), subscription.topic());
    }

    /** Whether the subscription or its broker has a place for a message that cannot be routed. */
    boolean hasPlaceFor(BrokerMessage message) {
        return isEnabled() || place(message) != Place.NONE;
    }

    /** As {@link #addUnread}, for a message that cannot be read or routed. The dead letters of the server come first. */
    Mono<Void> addUndeliverable(BrokerMessage message, String reason) {
        return !isEnabled() && place(message) == Place.SERVER
                ? Mono.error(new UndeliverableException())
                : addUnread(message, reason);
    }

    private Place place(BrokerMessage message) {
        ComponentHandle<MessageBroker> handle = handle();
        return place(handle == null ? null : handle.ifReady(), message);
    }

    private static Place place(@Nullable MessageBroker broker, BrokerMessage message) {
        Place place = OwnDeadLetters.placeOf(broker);
        // A dead letter is kept already, and a subscriber of that topic would get each copy again.
        return place == Place.TOPIC && DeadLetterMetadata.isDeadLetter(message.metadata()) ? Place.NONE : place;
    }

    private @Nullable ComponentHandle<MessageBroker> handle() {
        return context.components().find(MessageBroker.class, subscription.pubsub());
    }

    private Mono<Boolean> addToOwnTopic(
            ComponentHandle<MessageBroker> handle, MessageBroker broker, BrokerMessage message, String reason) {
        return publisher
                .cipher()
                .encrypt(format.letter(message, reason))
                .flatMap(letter -> ownTopic.add(broker, TopicScopes.prefix(handle.context()), letter))
                .doOnNext(isKept -> {
                    if (isKept) {
                        count();
                    }
                });
    }

    /**
     * As {@link #add}, for an event that other code of the application may be able to handle. Without a dead letter topic it goes to
     * {@link OwnDeadLetters#TOPIC}, or else becomes one of the {@link KeptEvents}, or else stays in the broker.
     */
    Mono<Void> addUnread(BrokerMessage message, String reason) {
        ComponentHandle<MessageBroker> handle = handle();
        // A dead letter is kept already, and a subscriber of that topic would get each copy again.
        if (isEnabled() || handle == null || DeadLetterMetadata.isDeadLetter(message.metadata())) {
            return add(message, reason);
        } else if (isInMemory(handle)) {
            LOG.warn(
                    "An event of topic {} in {} is dropped, because the broker stores nothing",
                    subscription.topic(),
                    subscription.pubsub());
            return Mono.empty();
        }
        // During a reload, the message must not be dropped because the new version of the broker is not ready yet.
        return handle.whenReady()
                .timeout(LIMIT, context.time().scheduler())
                .flatMap(broker -> addToOwnTopic(handle, broker, message, reason)
                        .flatMap(isKept ->
                                isKept ? Mono.fromRunnable(this::logKept) : keepElsewhere(broker, message, reason)));
    }

    static boolean isInMemory(ComponentHandle<MessageBroker> broker) {
        return broker.context().type().equals("pubsub.in-memory");
    }

    private void logKept() {
        if (keptLog.tryAcquire()) {
            LOG.warn(
                    "Events of topic {} in {} are kept as dead letters in the topic {} (cure: deploy a listener that can handle them, and"
                            + " replay them on the dashboard's page Topics)",
                    subscription.topic(),
                    subscription.pubsub(),
                    OwnDeadLetters.TOPIC);
        }
    }

    private Mono<Void> keepElsewhere(MessageBroker broker, BrokerMessage message, String reason) {
        KeptEvents.Event event = new KeptEvents.Event(
                subscription.pubsub(),
                subscription.topic(),
                message.topic(),
                reason,
                message.metadata(),
                message.data());
        return event.keepIn(context.scheduler())
                .timeout(LIMIT, context.time().scheduler())
                .doOnSuccess(_ -> count())
                .onErrorMap(error -> {
                    if (keptLog.tryAcquire()) {
                        LOG.error(
                                "An event of topic {} in {} is not acknowledged, because neither the broker nor the scheduler keeps it: {}"
                                        + " (cure: a deadLetterTopic that has a subscriber)",
                                subscription.topic(),
                                subscription.pubsub(),
                                ErrorMessages.of(error));
                    }
                    return OwnDeadLetters.placeOf(broker) == Place.SERVER && !broker.redelivers()
                            ? new UndeliverableException()
                            : new HandBackException(reason);
                });
    }

    /** Lets the broker keep the dead letters. Never fails, because the subscription works without. */
    Mono<Void> keep(MessageBroker broker, String topicPrefix) {
        String topic = topicPrefix + subscription.deadLetterTopic();
        return isEnabled()
                ? broker.createGroup(topic, Subscription.DEAD_LETTER_GROUP)
                        .timeout(LIMIT, context.time().scheduler())
                        .onErrorResume(error -> {
                            LOG.warn("The messages of topic {} are not kept: {}", topic, ErrorMessages.of(error));
                            return Mono.empty();
                        })
                : Mono.empty();
    }
}
