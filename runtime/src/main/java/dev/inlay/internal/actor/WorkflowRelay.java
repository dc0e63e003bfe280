package dev.inlay.internal.actor;

import dev.inlay.pubsub.PublishRequest;
import reactor.core.publisher.Mono;

/** Takes the starts and signals of workflows from the outbox of an actor. Actors know only this, because workflows are built on them. */
public interface WorkflowRelay {

    /** In the place of the name of a broker. A release that does not know it finds no such component, and keeps the events. */
    String DESTINATION = "inlay:workflows";

    /** A repetition has no effect. */
    Mono<Void> relay(PublishRequest stored);
}
