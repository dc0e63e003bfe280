package dev.inlay.internal.pubsub;

import reactor.core.publisher.Mono;

/** Receives the messages of a topic until it is stopped. Thread-safe. */
public interface InternalSubscription {

    /** Fetches no more messages. Completes when the handlers in progress have ended. */
    Mono<Void> stop();
}
