package dev.inlay.internal.delivery;

import reactor.core.publisher.Mono;

/** A handler's share of the concurrency. The engine puts it into the handler's Reactor context, under this class. */
public interface DeliverySlot {

    /** For a handler that no engine has called. */
    DeliverySlot NONE = new DeliverySlot() {
        @Override
        public <T> Mono<T> releasedDuring(Mono<T> pause) {
            return pause;
        }
    };

    /**
     * Lets other keys use the slot during a pause, and completes when the pause is over and a slot is free. With a concurrency of
     * 1 the slot is kept, since that keeps the order of all events.
     */
    <T> Mono<T> releasedDuring(Mono<T> pause);
}
