package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.workflow.internal.core.WorkflowTask;
import reactor.core.publisher.Mono;

/** Runs the code of workflows and activities. A call fails only if the code could not be run to its end. Thread-safe. */
public interface Worker {

    /** Reads the workflow task before the subscription returns. */
    Mono<WorkflowResponse> run(WorkflowTask workflowTask);

    Mono<ActivityResponse> run(Activity activity);
}
