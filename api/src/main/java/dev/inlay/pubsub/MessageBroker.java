package dev.inlay.pubsub;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A message broker. It transports bytes: CloudEvents, scopes, resiliency and telemetry are not its concern.
 *
 * <p>The compatibility kit checks that a subscriber gets every message published after its subscription began, and gets a
 * message again if the broker says {@link #redelivers()} and the handler failed. Messages with the same
 * {@linkplain BrokerMessage#key() key} are handled one after the other, in the order of their publication.
 */
@ComponentCategory("pubsub")
public interface MessageBroker extends Component {

    /** Whether the broker itself discards messages after the seconds in their metadata {@code ttlInSeconds}. */
    default boolean expiresMessages() {
        return false;
    }

    @Override
    default List<String> capabilities() {
        return expiresMessages() ? List.of("MESSAGE_TTL") : List.of();
    }

    /** Whether a message whose handler failed is delivered again. */
    default boolean redelivers() {
        return true;
    }

    /** Completes when the broker has the message. */
    Mono<Void> publish(BrokerMessage message);

    /**
     * Delivers the messages of a topic until the subscription is stopped or cancelled. Messages whose handlers have not
     * completed by then are not acknowledged.
     *
     * @param handler handles a message; the message is acknowledged when the handler completes
     * @return ends when the subscription has been stopped, the connection is lost or the component is closed; after the last
     *     two the runtime subscribes again
     */
    Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler);

    /**
     * Keeps the messages that are published from now on for a consumer group, also while it has no subscriber. Has no effect
     * if the group exists, or if the broker cannot keep messages.
     *
     * @param group empty for the component's own
     */
    default Mono<Void> createGroup(String topic, String group) {
        return Mono.empty();
    }

    /** Creates the group of a subscription as {@link #subscribe} would, so that it gets what is published from now on. */
    default Mono<Void> createGroup(SubscribeRequest subscription) {
        return createGroup(subscription.topic(), subscription.group());
    }

    /**
     * Counts the messages that a consumer group has not acknowledged.
     *
     * @param group empty for the component's own
     * @return empty if the broker cannot tell
     */
    default Mono<Long> countWaiting(String topic, String group) {
        return Mono.empty();
    }

    /**
     * Reads the first messages that a consumer group has not acknowledged, and leaves them there. The limit can be far
     * more than fits into memory: a broker reads in pages, as they are requested.
     *
     * @param group empty for the component's own
     * @return nothing if the broker cannot tell
     */
    default Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return Flux.empty();
    }

    /** Handles messages. Called on any thread; must not block. */
    @FunctionalInterface
    interface MessageHandler {

        /** Handles one message. */
        Mono<Void> handle(BrokerMessage message);
    }
}
