package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import reactor.core.publisher.Mono;

/** Runs the code of workflows and activities. A call fails only if the code could not be run to its end. Thread-safe. */
public interface Worker {

    /** Reads the workflow task before the subscription returns. */
    Mono<WorkflowResponse> run(WorkflowTask workflowTask);

    Mono<ActivityResponse> run(ActivityInvocation activity);
}
