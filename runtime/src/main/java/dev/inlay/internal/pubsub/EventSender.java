package dev.inlay.internal.pubsub;

import reactor.core.publisher.Mono;

/** Sends events to their receiver, one by one or in batches, under the resiliency policy of the component. */
@FunctionalInterface
interface EventSender {

    /** Fails if the broker has to deliver the event again. */
    Mono<DeliveryStatus> send(ReceivedEvent event);
}
