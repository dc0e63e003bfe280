package dev.inlay.internal.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Receives the calls of other instances that only the runtime's own actors need. Thread-safe. */
public interface RuntimeActorCalls {

    /** Calls a method with a stream of responses. The stream fails when the actor leaves this instance. */
    Flux<InvokeResponse> stream(String type, String id, InvokeRequest request);

    /**
     * Delivers a reminder, if the actor's host accepts it from this sender.
     *
     * @param sender null if it is not authenticated
     */
    Mono<Void> remind(ActorReminder reminder, @Nullable AppIdentity sender);
}
