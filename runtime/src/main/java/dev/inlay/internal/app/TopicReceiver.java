package dev.inlay.internal.app;

import reactor.core.publisher.Mono;

/** Gets the events of a subscription as messages of gRPC. */
@FunctionalInterface
public interface TopicReceiver {

    /**
     * Delivers an event.
     *
     * @return {@code SUCCESS}, {@code RETRY} or {@code DROP}
     */
    Mono<String> deliver(TopicEvent event);
}
