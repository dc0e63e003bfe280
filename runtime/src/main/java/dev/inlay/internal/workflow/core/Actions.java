package dev.inlay.internal.workflow.core;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.ChildWorkflowInstanceCreatedEvent;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.CreateChildWorkflowAction;
import dev.inlay.protocol.internal.workflow.CreateDetachedWorkflowAction;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.ExecutionCompletedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.Lineage;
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
            return "an activity or another workflow cannot run outside the namespace '" + namespace
                    + "' (cure: invoke the other application in an activity)";
        }
        return switch (action.getWorkflowActionTypeCase()) {
            case SCHEDULETASK, CREATETIMER, CREATECHILDWORKFLOW, COMPLETEWORKFLOW, WORKFLOWVERSIONNOTAVAILABLE -> null;
            case CREATEDETACHEDWORKFLOW ->
                action.getCreateDetachedWorkflow().getInstanceId().isEmpty()
                        ? "a detached workflow has no instance id (cure: give it one)"
                        : null;
            default ->
                "the action " + action.getWorkflowActionTypeCase()
                        + " is not supported, as in Dapr (cure: do it in an activity, with a workflow client)";
        };
    }

    /** For an action that begins a task or a detached workflow, or ends the workflow. */
    static HistoryEvent eventOf(WorkflowAction action, WorkflowGeneration run, String appId, Instant now) {
        HistoryEvent.Builder event = Events.at(now)
                .setEventId(action.getId())
                .setRouter(routerOf(action).toBuilder().setSourceAppID(appId));
        switch (action.getWorkflowActionTypeCase()) {
            case SCHEDULETASK -> event.setTaskScheduled(activity(action.getScheduleTask(), run.start()));
            case CREATETIMER -> event.setTimerCreated(timer(action.getCreateTimer()));
            case CREATECHILDWORKFLOW ->
                event.setChildWorkflowInstanceCreated(child(action.getId(), action.getCreateChildWorkflow(), run));
            case CREATEDETACHEDWORKFLOW ->
                event.getDetachedWorkflowInstanceCreatedBuilder()
                        .setInstanceId(action.getCreateDetachedWorkflow().getInstanceId());
            default -> event.setExecutionCompleted(end(action.getCompleteWorkflow()));
        }
        return (action.hasInlayRetry() ? event.setInlayRetry(action.getInlayRetry()) : event).build();
    }

    private static TaskRouter routerOf(WorkflowAction action) {
        if (action.hasRouter()) {
            return action.getRouter();
        }
        // Where workers before Dapr 1.19 put it.
        return switch (action.getWorkflowActionTypeCase()) {
            case SCHEDULETASK -> action.getScheduleTask().getRouter();
            case CREATEDETACHEDWORKFLOW -> action.getCreateDetachedWorkflow().getRouter();
            default -> action.getCreateChildWorkflow().getRouter();
        };
    }

    /** Its execution id follows from the caller's, so the detached workflow recognizes the start of a repeated step. */
    static SideEffect detachedStart(WorkflowAction action, WorkflowGeneration run, Instant now) {
        CreateDetachedWorkflowAction detached = action.getCreateDetachedWorkflow();
        ExecutionStartedEvent.Builder start = ExecutionStartedEvent.newBuilder()
                .setName(detached.getName())
                .putAllTags(detached.getTagsMap())
                .setWorkflowInstance(derived(detached.getInstanceId(), run, Integer.toString(action.getId())));
        if (!detached.getExecutionId().getValue().isEmpty()) {
            start.getWorkflowInstanceBuilder().setExecutionId(detached.getExecutionId());
        }
        if (detached.hasInput()) {
            start.setInput(detached.getInput());
        }
        if (detached.hasScheduledStartTimestamp()) {
            start.setScheduledStartTimestamp(detached.getScheduledStartTimestamp());
        }
        if (detached.hasParentTraceContext()) {
            start.setParentTraceContext(detached.getParentTraceContext());
        } else if (run.start().hasParentTraceContext()) {
            start.setParentTraceContext(run.start().getParentTraceContext());
        }
        HistoryEvent event = Events.at(now)
                .setRouter(routerOf(action).toBuilder().clearSourceAppID())
                .setExecutionStarted(start)
                .build();
        return new SideEffect(SideEffect.Kind.START_DETACHED, run, event);
    }

    private static TaskScheduledEvent.Builder activity(ScheduleTaskAction action, ExecutionStartedEvent start) {
        TaskScheduledEvent.Builder event = TaskScheduledEvent.newBuilder()
                .setName(action.getName())
                .setTaskExecutionId(action.getTaskExecutionId())
                .setInlayContext(start.getInlayContext())
                .setInlayStamp(action.getInlayStamp())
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

    private static ChildWorkflowInstanceCreatedEvent.Builder child(
            int id, CreateChildWorkflowAction action, WorkflowGeneration run) {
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
        if (action.hasInlayRunCall()) {
            event.setInlayRunCall(action.getInlayRunCall());
        }
        if (action.hasRetryParentInstanceInfo()) {
            event.setRetryParentInstanceInfo(action.getRetryParentInstanceInfo());
        }
        return run.start().hasParentTraceContext()
                ? event.setParentTraceContext(run.start().getParentTraceContext())
                : event;
    }

    private static ExecutionCompletedEvent.Builder end(CompleteWorkflowAction action) {
        ExecutionCompletedEvent.Builder event = ExecutionCompletedEvent.newBuilder()
                .setWorkflowStatus(action.getWorkflowStatus())
                .setInlayStamp(action.getInlayStamp());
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
            CompleteWorkflowAction action,
            StepNotes notes,
            WorkflowGeneration run,
            @Nullable Lineage lineage,
            String appId,
            Instant now) {
        ExecutionStartedEvent.Builder start = run.start().toBuilder()
                .clearScheduledStartTimestamp()
                .clearWorkflowSpanID()
                .clearInput()
                .clearInlayNotes()
                .clearInlayResumes()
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
        if (lineage != null) {
            start.setInlayLineage(lineage);
        }
        if (notes.hasRunCall()) {
            start.getInlayNotesBuilder().setRunCall(notes.getRunCall());
        }
        if (action.hasResult()) {
            start.setInput(action.getResult());
        }
        return Events.at(now)
                .setRouter(TaskRouter.newBuilder().setSourceAppID(appId))
                .setExecutionStarted(start)
                .build();
    }

    static WorkflowInstance derived(String instanceId, WorkflowGeneration origin, String distinction) {
        String seed = origin.instanceId() + "/" + origin.generation() + "/" + origin.executionId() + "/" + distinction;
        return WorkflowInstance.newBuilder()
                .setInstanceId(instanceId)
                .setExecutionId(StringValue.of(UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                        .toString()))
                .build();
    }
}
