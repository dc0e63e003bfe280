package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.client.ChildCancellation;
import dev.inlay.internal.workflow.typed.history.FailureAnswers;
import dev.inlay.protocol.internal.workflow.ChildWorkflowInstanceCompletedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.ChildWorkflowFailure;
import dev.inlay.workflow.TaskCancellation;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The call of a child workflow. Only for the code of the workflow. */
final class ChildCall implements OpenCall.Work {

    private final Outcome outcome = new Outcome();
    private final String childId;
    private final int taskId;
    private final boolean isLocal;
    private final FailureAnswers failures;
    private final Function<ActivityCall.Request, ActivityCall> activities;
    private @Nullable ActivityCall cancellation;

    /** Begins the child. */
    ChildCall(
            WorkflowAction.Builder action,
            Dispatcher dispatcher,
            FailureAnswers failures,
            Function<ActivityCall.Request, ActivityCall> activities) {
        this.childId = action.getCreateChildWorkflow().getInstanceId();
        this.isLocal = !action.hasRouter();
        this.activities = activities;
        this.failures = failures;
        this.taskId = dispatcher.begin(action, this::ended);
    }

    String childId() {
        return childId;
    }

    private void ended(HistoryEvent result) {
        if (result.hasChildWorkflowInstanceFailed()) {
            TaskFailureDetails failure = result.getChildWorkflowInstanceFailed().getFailureDetails();
            outcome.fail(() -> {
                failures.receive(taskId, failure, isLocal);
                return new ChildWorkflowFailure(childId, failure.getErrorType(), failure.getErrorMessage());
            });
        } else {
            ChildWorkflowInstanceCompletedEvent completed = result.getChildWorkflowInstanceCompleted();
            outcome.complete(completed.getResult().getValue(), completed.getInlayStamp());
        }
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }

    @Override
    public int taskId() {
        return taskId;
    }

    @Override
    public void abandon() {
        if (isLocal && cancellation == null) {
            cancellation = activities.apply(new ActivityCall.Request(
                    ChildCancellation.ACTIVITY,
                    "",
                    ChildCancellation.input(childId),
                    "",
                    false,
                    ActivityOptions.defaults()));
            outcome.onEnd(cancellation::abandon);
        }
    }

    @Override
    public void skip() {
        outcome.fail(() -> new ChildWorkflowFailure(childId, TaskCancellation.class.getName(), OpenCall.SKIPPED));
    }
}
