package dev.inlay.internal.pubsub;

import dev.inlay.message.MessageHeaders;
import reactor.core.publisher.Mono;

/** Gets the events of a subscription. */
@FunctionalInterface
interface EventReceiver {

    /**
     * Delivers an event. Fails if it is to be delivered again.
     *
     * @param trace the headers of the current trace
     */
    Mono<DeliveryStatus> deliver(ReceivedEvent event, MessageHeaders trace);
}
