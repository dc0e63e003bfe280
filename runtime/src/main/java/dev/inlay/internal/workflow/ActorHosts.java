package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.RuntimeHost;
import dev.inlay.internal.peer.ActorStatusException;
import dev.inlay.internal.workflow.core.WorkflowException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The hosts of the actor types of workflows as one, so that placement learns of all types in one round. It puts the access policies before
 * them, and gives their refusals the codes that other instances expect.
 */
record ActorHosts(Map<String, ActorHost> byType, WorkflowAccess access) implements RuntimeHost {

    /** A host with methods that have a stream of responses. */
    interface Streaming extends ActorHost {

        /** See {@link RuntimeHost#stream}. */
        Flux<InvokeResponse> stream(ActorKey actor, InvokeRequest request);
    }

    private ActorHost host(String type) {
        return Objects.requireNonNull(byType.get(type));
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return access.admits(actor, request)
                .flatMap(isAdmitted ->
                        isAdmitted ? host(actor.type()).invoke(actor, request) : Protocol.acknowledge(Mono.empty()))
                .onErrorMap(error -> PeerFailures.toPeer(request.method(), error));
    }

    @Override
    public Flux<InvokeResponse> stream(ActorKey actor, InvokeRequest request) {
        if (!(host(actor.type()) instanceof Streaming host)) {
            return Flux.error(new ActorMethodNotFoundException(actor, request.method()));
        }
        return access.admits(actor, request)
                .thenMany(Flux.defer(() -> host.stream(actor, request)))
                .onErrorMap(error -> PeerFailures.toPeer(request.method(), error));
    }

    @Override
    public boolean needsNoTurn(String method) {
        return method.equals(Protocol.AWAIT_END);
    }

    @Override
    public void checkReminderFrom(@Nullable AppIdentity sender) {
        try {
            access.checkReminderFrom(sender);
        } catch (WorkflowException denial) {
            throw new ActorStatusException(GrpcStatus.PERMISSION_DENIED, denial);
        }
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return host(actor.type()).trigger(actor, trigger);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return host(actor.type()).deactivate(actor);
    }

    @Override
    public boolean isReadOnly(String actorType, String method) {
        return host(actorType).isReadOnly(actorType, method);
    }

    @Override
    public boolean isInProcess() {
        return true;
    }
}
