package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.Arrival;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.PurgingParent;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The workflows of another application in this namespace. That application decides with its access policies, and needs a worker for every
 * operation. Its state store is never read from here. Thread-safe.
 */
record RemoteWorkflows(
        String appId, Messenger messenger, ClientEvents events, ClientRetries retries, WorkflowObserver observer)
        implements WorkflowOperations {

    @Override
    public Mono<String> start(CreateInstanceRequest request) {
        return observer.start(
                request,
                traced -> events.start(traced, event -> retries.patiently(appId, messenger.start(appId, event))));
    }

    @Override
    public Mono<Void> deliver(String instanceId, UnaryOperator<HistoryEvent.Builder> content) {
        return observer.operation(WorkflowObserver.ADD_EVENT, Mono.defer(() -> {
            Arrival arrival = Arrival.of(content.apply(events.newEvent()).build());
            return retries.patiently(appId, messenger.deliver(appId, instanceId, arrival));
        }));
    }

    @Override
    public Mono<Integer> purge(String instanceId, boolean withChildren, boolean force) {
        Mono<Integer> purge = withChildren
                ? messenger.purgeTree(appId, instanceId, force, PurgingParent.getDefaultInstance())
                : messenger.purge(appId, instanceId, force, false).thenReturn(1);
        return observer.operation(
                WorkflowObserver.PURGE,
                retries.patiently(appId, ClientRetries.purgedOnce(purge)).defaultIfEmpty(1));
    }

    @Override
    public Mono<String> rerun(RerunWorkflowFromEventRequest request) {
        return Mono.defer(() -> {
            String id = InstanceIds.orRandom(request.getNewInstanceID());
            RerunWorkflowFromEventRequest named =
                    request.toBuilder().setNewInstanceID(id).build();
            return retries.patiently(appId, messenger.fork(appId, named)).thenReturn(id);
        });
    }

    @Override
    public Mono<WorkflowMetadata> status(String instanceId) {
        return retries.patiently(appId, messenger.status(appId, instanceId));
    }

    /** The first call reports an application without a worker. Later, the wait outlasts a restart of that application. */
    @Override
    public Mono<WorkflowMetadata> await(String instanceId, Predicate<WorkflowMetadata> condition) {
        return status(instanceId)
                .concatWith(statuses(instanceId, messenger.status(appId, instanceId)))
                .filter(condition)
                .next();
    }

    /** Also empty if the policy that has allowed a change does not allow reading. */
    @Override
    public Mono<WorkflowMetadata> awaitUnlessPurged(String instanceId, Predicate<WorkflowMetadata> condition) {
        return ClientRetries.firstUnlessPurged(
                        messenger.status(appId, instanceId), poll -> statuses(instanceId, poll), condition)
                .onErrorComplete(error -> Refusal.of(error) == Refusal.DENIED);
    }

    private Flux<WorkflowMetadata> statuses(String instanceId, Mono<WorkflowMetadata> poll) {
        return Flux.merge(retries.polled(poll), messenger.statuses(appId, instanceId), retries.failureAfterClose());
    }
}
