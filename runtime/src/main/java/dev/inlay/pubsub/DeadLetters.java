package dev.inlay.pubsub;

import dev.inlay.error.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** The dead letter topic of one subscription. */
final class DeadLetters {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);

    /** Dapr's limit. It does not depend on the time that the delivery has taken. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Subscription subscription;
    private final DeadLetterFormat format;
    private final Publisher publisher;
    private final TimeSource time;

    DeadLetters(Subscription subscription, Publisher publisher, TimeSource time) {
        this.format = new DeadLetterFormat(publisher.appId(), subscription);
        this.subscription = subscription;
        this.publisher = publisher;
        this.time = time;
    }

    boolean isEnabled() {
        return !subscription.deadLetterTopic().isEmpty();
    }

    /** Publishes the message, with the reason in its metadata. Does nothing if the subscription has no dead letter topic. */
    Mono<Void> add(BrokerMessage message, String reason) {
        return isEnabled()
                ? publisher
                        .forward(subscription.pubsub(), format.letter(message, reason))
                        .timeout(LIMIT, time.scheduler())
                : Mono.empty();
    }

    /** Lets the broker keep the dead letters. Never fails, because the subscription works without. */
    Mono<Void> keep(MessageBroker broker, String topicPrefix) {
        String topic = topicPrefix + subscription.deadLetterTopic();
        return isEnabled()
                ? broker.createGroup(topic, Subscription.DEAD_LETTER_GROUP)
                        .timeout(LIMIT, time.scheduler())
                        .onErrorResume(error -> {
                            LOG.warn("The messages of topic {} are not kept: {}", topic, ErrorMessages.of(error));
                            return Mono.empty();
                        })
                : Mono.empty();
    }
}
