package dev.inlay.internal.workflow;

import com.google.protobuf.Message;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Set;
import reactor.core.publisher.Mono;

/**
 * Keeps workers that do not know a name from failing a workflow. One that has begun waits for its code to be deployed again. A new one or
 * an activity may be misspelled, so it fails as in Dapr, but only after other workers have had the time to connect.
 */
record UnknownNames(Worker worker, TimeSource time) implements Worker {

    private static final Duration GRACE = Duration.ofSeconds(5);

    /** Of the SDKs for Python, JavaScript and Go. */
    private static final Set<String> ERROR_TYPES =
            Set.of("OrchestratorNotRegisteredError", "ActivityNotRegisteredError", "TaskActivityNotRegistered");

    /** Whether the reply of a worker says that it does not know this workflow or activity. */
    static boolean isIn(Message reply, String name) {
        if (reply instanceof ActivityResponse activity) {
            return activity.hasFailureDetails() && isUnknown(activity.getFailureDetails(), name);
        }
        return reply instanceof WorkflowResponse step
                && step.getActionsCount() == 1
                && step.getActions(0).getCompleteWorkflow().hasFailureDetails()
                && isUnknown(step.getActions(0).getCompleteWorkflow().getFailureDetails(), name);
    }

    /** The name is compared, because a workflow may pass on the failure of a task. */
    private static boolean isUnknown(TaskFailureDetails failure, String name) {
        String message = failure.getErrorMessage();
        return (ERROR_TYPES.contains(failure.getErrorType())
                        && (message.contains("'" + name + "'") || message.equals(name)))
                // Go, Java twice, and JavaScript.
                || message.equals("workflow named '" + name + "' is not registered")
                || message.equals("No factory found for orchestrator: " + name)
                || message.equals("No activity task named '" + name + "' is registered.")
                || message.equals("Activity function " + name + " is not registered");
    }

    @Override
    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        String name = workflowTask.run().name();
        return worker.run(workflowTask).flatMap(reply -> {
            if (!isIn(reply, name)) {
                return Mono.just(reply);
            }
            // The history stays as it is until this step is committed or cancelled.
            return workflowTask.past().stream().anyMatch(HistoryEvent::hasExecutionStarted)
                    ? Mono.error(new StuckException(
                            StuckReason.UNKNOWN_NAME,
                            "no worker of this instance knows the workflow '" + name
                                    + "' any more (cure: deploy it again, or terminate the workflow)"))
                    : Mono.delay(GRACE, time.scheduler()).flatMap(elapsed -> worker.run(workflowTask));
        });
    }

    @Override
    public Mono<ActivityResponse> run(ActivityInvocation activity) {
        return worker.run(activity)
                .flatMap(reply -> isIn(reply, activity.task().getTaskScheduled().getName())
                        ? Mono.delay(GRACE, time.scheduler()).flatMap(elapsed -> worker.run(activity))
                        : Mono.just(reply));
    }
}
