package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/**
 * What Dapr's clients can do with the workflows of an application, be it this one or another. A change completes when it is stored. A call
 * fails with a {@link Refusal} (see {@link Refusal#of}), or because store, scheduler or workers have been away for
 * {@link Workflows#MAX_WAIT}. Thread-safe.
 */
public interface WorkflowOperations {

    /** Returns the instance id, which is a random one if the request has none. */
    Mono<String> start(CreateInstanceRequest request);

    /** Sends an event with this content, and with a timestamp by which the workflow recognizes a repetition. */
    Mono<Void> deliver(String instanceId, UnaryOperator<HistoryEvent.Builder> content);

    default Mono<Void> raise(String instanceId, EventRaisedEvent event) {
        return deliver(instanceId, builder -> builder.setEventRaised(event));
    }

    default Mono<Void> suspend(String instanceId, ExecutionSuspendedEvent event) {
        return deliver(instanceId, builder -> builder.setExecutionSuspended(event));
    }

    default Mono<Void> resume(String instanceId, ExecutionResumedEvent event) {
        return deliver(instanceId, builder -> builder.setExecutionResumed(event));
    }

    default Mono<Void> terminate(String instanceId, ExecutionTerminatedEvent event) {
        return deliver(instanceId, builder -> builder.setExecutionTerminated(event));
    }

    /**
     * Deletes a workflow, and returns the number of workflows that were deleted.
     *
     * @param force also deletes a workflow that has not ended, instead of refusing
     */
    Mono<Integer> purge(String instanceId, boolean withChildren, boolean force);

    /** Returns the id of the new workflow, which is a random one if the request has none. */
    Mono<String> rerun(RerunWorkflowFromEventRequest request);

    /** Empty if there is no such workflow. */
    Mono<WorkflowMetadata> status(String instanceId);

    /** The first status that meets a condition. Waits without a limit, also for a workflow that does not exist yet. */
    Mono<WorkflowMetadata> await(String instanceId, Predicate<WorkflowMetadata> condition);

    /** The same for a workflow that has existed. Empty if it is purged, because its retention may be over before a poll. */
    Mono<WorkflowMetadata> awaitUnlessPurged(String instanceId, Predicate<WorkflowMetadata> condition);
}
