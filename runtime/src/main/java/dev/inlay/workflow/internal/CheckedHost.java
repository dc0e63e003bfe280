package dev.inlay.workflow.internal;

import dev.inlay.actor.ActorHost;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.actor.ActorTrigger;
import dev.inlay.actor.internal.RuntimeHost;
import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.internal.ActorStatusException;
import dev.inlay.workflow.internal.core.WorkflowException;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Puts the access policies before the host of an actor type, and gives its refusals the codes that other instances expect. */
record CheckedHost(ActorHost host, WorkflowAccess access) implements RuntimeHost {

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return access.admits(actor, request)
                .flatMap(isAdmitted -> isAdmitted ? host.invoke(actor, request) : Protocol.acknowledge(Mono.empty()))
                .onErrorMap(error -> PeerFailures.toPeer(request.method(), error));
    }

    @Override
    public Flux<InvokeResponse> stream(ActorKey actor, InvokeRequest request) {
        if (!(host instanceof WorkflowHost workflows) || !request.method().equals(Protocol.WAIT_FOR_STATUS)) {
            return Flux.error(new ActorMethodNotFoundException(actor, request.method()));
        }
        return access.admits(actor, request)
                .thenMany(Flux.defer(() -> workflows.statuses(actor.id())))
                .onErrorMap(error -> PeerFailures.toPeer(request.method(), error));
    }

    @Override
    public void checkReminderFrom(@Nullable AppIdentity sender) {
        try {
            access.checkReminderFrom(sender);
        } catch (WorkflowException denial) {
            throw new ActorStatusException(Status.Code.PERMISSION_DENIED, denial);
        }
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return host.trigger(actor, trigger);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return host.deactivate(actor);
    }

    @Override
    public boolean isReadOnly(String actorType, String method) {
        return host.isReadOnly(actorType, method);
    }

    @Override
    public boolean isInProcess() {
        return host.isInProcess();
    }
}
