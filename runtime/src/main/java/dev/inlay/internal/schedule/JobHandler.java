package dev.inlay.internal.schedule;

import reactor.core.publisher.Mono;

/** Receives due jobs. */
@FunctionalInterface
public interface JobHandler {

    /**
     * Handles a trigger. When it completes, the trigger is done. If it fails, the failure policy of the job decides whether it
     * is repeated.
     */
    Mono<Void> trigger(DueJob job);
}
