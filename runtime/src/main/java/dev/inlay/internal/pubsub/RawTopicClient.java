package dev.inlay.internal.pubsub;

import dev.inlay.pubsub.BrokerMessage;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * Shows what waits for the subscriptions of the application, and clears up dead letters: events that it did not accept.
 * Thread-safe.
 */
public interface RawTopicClient {

    /**
     * How far a change of dead letters is. It continues without its caller.
     *
     * @param messages how many are done
     * @param isComplete whether there are no more
     */
    record Progress(int messages, boolean isComplete) {}

    /** All subscriptions. A broker that does not answer in time counts as one that cannot tell. */
    Mono<List<SubscriptionStatus>> subscriptions();

    /**
     * The first dead letters of a subscription.
     *
     * @param topic that of the subscription
     */
    Mono<List<BrokerMessage>> deadLetters(String pubsub, String topic, int limit);

    /** The first messages of the subscription's dead letter topic, also those of other subscriptions. */
    default Mono<List<BrokerMessage>> allDeadLetters(String pubsub, String topic, int limit) {
        return deadLetters(pubsub, topic, limit);
    }

    /**
     * Publishes the dead letters of a subscription again, to its topic. Each is removed when the broker
     * has it there. Those that arrive meanwhile stay.
     */
    Mono<Progress> replay(String pubsub, String topic);

    /** Removes the dead letters of a subscription. Those that arrive meanwhile stay. */
    Mono<Progress> discard(String pubsub, String topic);

    /** Empties the subscription's dead letter topic: also removes the dead letters of other subscriptions. */
    default Mono<Progress> discardAll(String pubsub, String topic) {
        return discard(pubsub, topic);
    }
}
