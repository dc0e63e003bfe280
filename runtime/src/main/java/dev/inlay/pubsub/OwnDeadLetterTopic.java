package dev.inlay.pubsub;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.OwnDeadLetters.Place;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Adds the dead letters of a subscription without a dead letter topic to {@link OwnDeadLetters#TOPIC}. Thread-safe. */
final class OwnDeadLetterTopic {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);

    /** Measuring reads the whole topic, so a flood of faulty messages must not measure it for each of them. */
    private static final Duration FULL_FOR = Duration.ofSeconds(1);

    private static final Duration GROWTH_INTERVAL = Duration.ofMinutes(10);

    /** The application may lack the rights for the topic, and its subscription must not be blocked for ever by that. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A failure that is older than this says nothing about the broker. Longer than the back-off of a redelivery. */
    private static final Duration FAILURE_MEMORY = Duration.ofMinutes(15);

    private record Full(Usage usage, long measuredNanos) {}

    private record Failures(long firstNanos, long lastNanos) {}

    private final Subscription subscription;
    private final TimeSource time;
    private final UndeliverableQuota quota = new UndeliverableQuota();
    private final RateLimit growthChecks;
    private volatile @Nullable Full full;
    private volatile @Nullable Failures failures;

    OwnDeadLetterTopic(Subscription subscription, TimeSource time) {
        this.growthChecks = new RateLimit(GROWTH_INTERVAL, time);
        this.subscription = subscription;
        this.time = time;
    }

    /**
     * Not through the publisher, because the scopes of topics apply to what the application names.
     *
     * @return whether the broker keeps the letter. Fails if a later attempt may succeed
     */
    Mono<Boolean> add(MessageBroker broker, String topicPrefix, BrokerMessage letter) {
        BrokerMessage addressed =
                new BrokerMessage(topicPrefix + OwnDeadLetters.TOPIC, letter.data(), letter.metadata());
        if (OwnDeadLetters.placeOf(broker) == Place.TOPIC) {
            Mono<Usage> usage = measuredUsage(broker, addressed.topic()).defaultIfEmpty(new Usage(0, 0));
            return addWithoutLimit(broker, addressed, usage);
        }
        Failures known = failures;
        if (known != null && isRefusal(known) && isWithin(known.lastNanos(), PATIENCE)) {
            return Mono.just(false);
        }
        return add(broker, addressed, estimatedUsage(broker, addressed))
                .doOnSuccess(kept -> failures = null)
                .onErrorResume(this::failed);
    }

    private Mono<Boolean> addWithoutLimit(MessageBroker broker, BrokerMessage letter, Mono<Usage> usage) {
        return Mono.defer(() -> broker.createGroup(letter.topic(), Subscription.DEAD_LETTER_GROUP))
                .then(Mono.defer(() -> broker.publish(letter)))
                .timeout(DeadLetters.LIMIT, time.scheduler())
                .doOnSuccess(kept -> reportGrowth(letter.topic(), usage))
                .thenReturn(true);
    }

    /** The delivery does not wait for it, because measuring a large topic takes long. */
    private void reportGrowth(String topic, Mono<Usage> usage) {
        if (growthChecks.tryAcquire()) {
            usage.filter(UndeliverableQuota::isFull)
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

    /** @param usage empty if the broker cannot keep dead letters for a replay */
    private Mono<Boolean> add(MessageBroker broker, BrokerMessage letter, Mono<Usage> usage) {
        Full known = full;
        Mono<Usage> current = known != null && isWithin(known.measuredNanos(), FULL_FOR)
                ? Mono.just(known.usage())
                : Mono.defer(() -> broker.createGroup(letter.topic(), Subscription.DEAD_LETTER_GROUP))
                        .then(usage)
                        .doOnNext(measured -> full =
                                UndeliverableQuota.isFull(measured) ? new Full(measured, time.nanoTime()) : null);
        return current.flatMap(measured -> {
                    if (quota.hasRoom(measured)) {
                        return broker.publish(letter)
                                .doOnSuccess(kept -> quota.count(letter.data().length))
                                .thenReturn(true);
                    }
                    LOG.error(
                            "A message of topic {} in {} is not kept, because the topic {} is full: it has {} messages and {} bytes"
                                    + " (cure: replay or discard them, or give the subscription a deadLetterTopic)",
                            subscription.topic(),
                            subscription.pubsub(),
                            letter.topic(),
                            measured.messages(),
                            measured.bytes());
                    return Mono.just(false);
                })
                .defaultIfEmpty(false)
                .timeout(DeadLetters.LIMIT, time.scheduler());
    }

    private static Mono<Usage> measuredUsage(MessageBroker broker, String topic) {
        return Mono.defer(() -> broker instanceof OwnDeadLetters own ? own.deadLetterUsage(topic) : Mono.empty());
    }

    /** These brokers only count, so the messages in the topic are taken to be as large as the new one. */
    private static Mono<Usage> estimatedUsage(MessageBroker broker, BrokerMessage letter) {
        return Mono.defer(() -> broker.countWaiting(letter.topic(), Subscription.DEAD_LETTER_GROUP))
                .map(count -> new Usage(count, count * letter.data().length))
                .switchIfEmpty(measuredUsage(broker, letter.topic()));
    }

    private Mono<Boolean> failed(Throwable error) {
        Failures before = failures;
        long now = time.nanoTime();
        Failures after = new Failures(
                before != null && isWithin(before.lastNanos(), FAILURE_MEMORY) ? before.firstNanos() : now, now);
        failures = after;
        if (!isRefusal(after)) {
            return Mono.error(error);
        }
        LOG.error(
                "Messages of topic {} in {} are not kept, because the broker refuses the topic {}: {} (cure: let the application"
                        + " create and use that topic, or give the subscription a deadLetterTopic)",
                subscription.topic(),
                subscription.pubsub(),
                OwnDeadLetters.TOPIC,
                ErrorMessages.of(error));
        return Mono.just(false);
    }

    private static boolean isRefusal(Failures known) {
        return known.lastNanos() - known.firstNanos() >= PATIENCE.toNanos();
    }

    private boolean isWithin(long startNanos, Duration duration) {
        return time.since(startNanos).compareTo(duration) < 0;
    }
}
