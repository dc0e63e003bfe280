package dev.inlay.workflow.internal.core;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.ChildWorkflowInstanceCreatedEvent;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.CreateChildWorkflowAction;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.ExecutionCompletedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.ScheduleTaskAction;
import dev.inlay.protocol.internal.workflow.StepNotes;
import dev.inlay.protocol.internal.workflow.TaskRouter;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import dev.inlay.protocol.internal.workflow.TimerCreatedEvent;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Turns what the code of a workflow asks for into events. */
final class Actions {

    private Actions() {}

    /** Why the engine cannot do this; null if it can. */
    static @Nullable String unsupported(WorkflowAction action, String namespace) {
        if (action.getScheduleTask().getHistoryPropagationScopeValue() != 0
                || action.getCreateChildWorkflow().getHistoryPropagationScopeValue() != 0) {
            return "Inlay does not propagate histories to activities and children (cure: pass what they need as their input)";
        } else if (!Events.agree(routerOf(action).getTargetAppNamespace(), namespace)) {
            return "an activity or a child cannot run outside the namespace '" + namespace
                    + "' (cure: invoke the other application in an activity)";
        }
        return switch (action.getWorkflowActionTypeCase()) {
            case SCHEDULETASK, CREATETIMER, CREATECHILDWORKFLOW, COMPLETEWORKFLOW, WORKFLOWVERSIONNOTAVAILABLE -> null;
            default ->
                "the action " + action.getWorkflowActionTypeCase()
                        + " is not supported, as in Dapr 1.18 (cure: do it in an activity, with a workflow client)";
        };
    }

    /** For an action that begins a task or ends the workflow. */
    static HistoryEvent eventOf(WorkflowAction action, Run run, String appId, Instant now) {
        HistoryEvent.Builder event = Events.at(now)
                .setEventId(action.getId())
                .setRouter(routerOf(action).toBuilder().setSourceAppID(appId));
        switch (action.getWorkflowActionTypeCase()) {
            case SCHEDULETASK -> event.setTaskScheduled(activity(action.getScheduleTask(), run.start()));
            case CREATETIMER -> event.setTimerCreated(timer(action.getCreateTimer()));
            case CREATECHILDWORKFLOW ->
                event.setChildWorkflowInstanceCreated(child(action.getId(), action.getCreateChildWorkflow(), run));
            default -> event.setExecutionCompleted(end(action.getCompleteWorkflow()));
        }
        return (action.hasInlayRetry() ? event.setInlayRetry(action.getInlayRetry()) : event).build();
    }

    private static TaskRouter routerOf(WorkflowAction action) {
        if (action.hasRouter()) {
            return action.getRouter();
        }
        return action.hasScheduleTask()
                ? action.getScheduleTask().getRouter()
                : action.getCreateChildWorkflow().getRouter();
    }

    private static TaskScheduledEvent.Builder activity(ScheduleTaskAction action, ExecutionStartedEvent start) {
        TaskScheduledEvent.Builder event = TaskScheduledEvent.newBuilder()
                .setName(action.getName())
                .setTaskExecutionId(action.getTaskExecutionId())
                .setInlayContext(start.getInlayContext())
                .setInlayRetries(action.getInlayRetries());
        if (action.hasInlayTimeouts()) {
            event.setInlayTimeouts(action.getInlayTimeouts());
        }
        if (action.hasVersion()) {
            event.setVersion(action.getVersion());
        }
        if (action.hasInput()) {
            event.setInput(action.getInput());
        }
        return start.hasParentTraceContext() ? event.setParentTraceContext(start.getParentTraceContext()) : event;
    }

    private static TimerCreatedEvent.Builder timer(CreateTimerAction action) {
        TimerCreatedEvent.Builder event = TimerCreatedEvent.newBuilder().setFireAt(action.getFireAt());
        if (action.hasName()) {
            event.setName(action.getName());
        }
        return switch (action.getOriginCase()) {
            case CREATETIMER -> event.setCreateTimer(action.getCreateTimer());
            case EXTERNALEVENT -> event.setExternalEvent(action.getExternalEvent());
            case ACTIVITYRETRY -> event.setActivityRetry(action.getActivityRetry());
            case CHILDWORKFLOWRETRY -> event.setChildWorkflowRetry(action.getChildWorkflowRetry());
            case ORIGIN_NOT_SET -> event;
        };
    }

    private static ChildWorkflowInstanceCreatedEvent.Builder child(int id, CreateChildWorkflowAction action, Run run) {
        ChildWorkflowInstanceCreatedEvent.Builder event = ChildWorkflowInstanceCreatedEvent.newBuilder()
                .setName(action.getName())
                .setInlaySkipsQueue(action.getInlaySkipsQueue())
                .setInlayNeedsNewId(action.getInlayNeedsNewId())
                .setInstanceId(
                        action.getInstanceId().isEmpty() ? ChildIds.of(run.instanceId(), id) : action.getInstanceId());
        if (action.hasVersion()) {
            event.setVersion(action.getVersion());
        }
        if (action.hasInput()) {
            event.setInput(action.getInput());
        }
        return run.start().hasParentTraceContext()
                ? event.setParentTraceContext(run.start().getParentTraceContext())
                : event;
    }

    private static ExecutionCompletedEvent.Builder end(CompleteWorkflowAction action) {
        ExecutionCompletedEvent.Builder event =
                ExecutionCompletedEvent.newBuilder().setWorkflowStatus(action.getWorkflowStatus());
        if (action.hasResult()) {
            event.setResult(action.getResult());
        }
        return action.hasFailureDetails() ? event.setFailureDetails(action.getFailureDetails()) : event;
    }

    /**
     * The start of the next generation. Its execution id follows from the previous one, so a step that is repeated after a crash has the
     * same.
     */
    static HistoryEvent continuation(
            CompleteWorkflowAction action, StepNotes notes, Run run, String appId, Instant now) {
        ExecutionStartedEvent.Builder start = run.start().toBuilder()
                .clearScheduledStartTimestamp()
                .clearWorkflowSpanID()
                .clearInput()
                .clearInlayNotes()
                .putAllTags(notes.getTagsMap())
                .setWorkflowInstance(derived(run.instanceId(), run, "next"));
        if (notes.getRepliesCount() > 0 || !notes.getTicket().isEmpty() || notes.getDeadlineMillis() > 0) {
            start.getInlayNotesBuilder()
                    .addAllReplies(notes.getRepliesList())
                    .setTicket(notes.getTicket())
                    .setTimeoutMillis(run.start().getInlayNotes().getTimeoutMillis())
                    .setDeadlineMillis(notes.getDeadlineMillis())
                    .addAllPermits(notes.getPermitsList());
        }
        if (action.hasResult()) {
            start.setInput(action.getResult());
        }
        return Events.at(now)
                .setRouter(TaskRouter.newBuilder().setSourceAppID(appId))
                .setExecutionStarted(start)
                .build();
    }

    static WorkflowInstance derived(String instanceId, Run origin, String distinction) {
        String seed = origin.instanceId() + "/" + origin.generation() + "/" + origin.executionId() + "/" + distinction;
        return WorkflowInstance.newBuilder()
                .setInstanceId(instanceId)
                .setExecutionId(StringValue.of(UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                        .toString()))
                .build();
    }
}
