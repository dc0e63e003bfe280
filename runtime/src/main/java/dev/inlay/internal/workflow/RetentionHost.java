package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import reactor.core.publisher.Mono;

/** Dapr's actor type whose reminder purges a workflow when its retention is over. */
record RetentionHost(Messenger messenger) implements ActorHost {

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return Mono.error(new ActorMethodNotFoundException(actor, request.method()));
    }

    /** A refusal means that the workflow is gone, or that another one has its id. */
    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return messenger
                .purge("", actor.id(), false, true)
                .onErrorComplete(error -> !Messenger.isTransient(error))
                .thenReturn(TriggerResult.CONTINUE);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return Mono.empty();
    }
}
