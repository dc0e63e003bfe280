package dev.inlay.internal.pubsub;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.OwnDeadLetters.Place;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Adds the dead letters of a subscription without a dead letter topic to {@link OwnDeadLetters#TOPIC}. Thread-safe. */
final class OwnDeadLetterTopic {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);

    private static final Duration GROWTH_INTERVAL = Duration.ofMinutes(10);

    /** Beyond either of these, the log reports the growth of the topic. */
    private static final Usage LARGE = new Usage(10_000, 256L << 20);

    /** A refusal can take the whole timeout, which each of many faulty messages must not wait for. */
    private static final Duration REFUSAL_MEMORY = Duration.ofMinutes(1);

    private final Subscription subscription;
    private final TimeSource time;
    private final RateLimit growthChecks;
    private volatile @Nullable Long refusedAt;

    OwnDeadLetterTopic(Subscription subscription, TimeSource time) {
        this.growthChecks = new RateLimit(GROWTH_INTERVAL, time);
        this.subscription = subscription;
        this.time = time;
    }

    /**
     * Not through the publisher, because the scopes of topics apply to what the application names.
     *
     * @return whether the broker keeps the letter. Fails if a later attempt will succeed
     */
    Mono<Boolean> add(MessageBroker broker, String topicPrefix, BrokerMessage letter) {
        BrokerMessage addressed =
                new BrokerMessage(topicPrefix + OwnDeadLetters.TOPIC, letter.data(), letter.metadata());
        Mono<Usage> usage = usage(broker, addressed);
        Mono<Void> group = Mono.defer(() -> broker.createGroup(addressed.topic(), Subscription.DEAD_LETTER_GROUP));
        Mono<Boolean> published = Mono.defer(() -> broker.publish(addressed))
                .doOnSuccess(_ -> reportGrowth(addressed.topic(), usage))
                .thenReturn(true);
        if (OwnDeadLetters.placeOf(broker) == Place.TOPIC) {
            return group.then(published).timeout(DeadLetters.LIMIT, time.scheduler());
        } else if (refusedAt instanceof Long refusal && time.since(refusal).compareTo(REFUSAL_MEMORY) < 0) {
            return Mono.just(false);
        }
        // A broker that cannot measure the topic cannot replay it either.
        return group.then(usage)
                .flatMap(_ -> published)
                .defaultIfEmpty(false)
                .timeout(DeadLetters.LIMIT, time.scheduler())
                .doOnError(this::refused)
                .onErrorReturn(false);
    }

    /** The delivery does not wait for it, because measuring a large topic takes long. */
    private void reportGrowth(String topic, Mono<Usage> usage) {
        if (growthChecks.tryAcquire()) {
            usage.filter(measured -> measured.messages() >= LARGE.messages() || measured.bytes() >= LARGE.bytes())
                    .subscribe(
                            measured -> LOG.warn(
                                    "The topic {} in {} keeps growing: it has {} dead letters and {} bytes, the latest from the topic {}"
                                            + " (cure: replay or discard them on the dashboard's page Topics)",
                                    topic,
                                    subscription.pubsub(),
                                    measured.messages(),
                                    measured.bytes(),
                                    subscription.topic()),
                            error -> LOG.debug("The topic {} cannot be measured", topic, error));
        }
    }

    /** For a broker that only counts, the messages in the topic are taken to be as large as the new one. */
    private static Mono<Usage> usage(MessageBroker broker, BrokerMessage letter) {
        return Mono.defer(() -> broker instanceof OwnDeadLetters own
                        ? own.deadLetterUsage(letter.topic())
                        : Mono.<Usage>empty())
                .switchIfEmpty(Mono.defer(() -> broker.countWaiting(letter.topic(), Subscription.DEAD_LETTER_GROUP))
                        .map(count -> new Usage(count, count * letter.data().length)));
    }

    private void refused(Throwable error) {
        refusedAt = time.nanoTime();
        LOG.warn(
                "The broker {} refuses a dead letter of topic {} in the topic {}: {} (cure: let the application create and use that"
                        + " topic, or give the subscription a deadLetterTopic)",
                subscription.pubsub(),
                subscription.topic(),
                OwnDeadLetters.TOPIC,
                ErrorMessages.of(error));
    }
}
