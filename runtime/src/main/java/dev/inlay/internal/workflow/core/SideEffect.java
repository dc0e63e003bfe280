package dev.inlay.internal.workflow.core;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.ChildWorkflowInstanceCompletedEvent;
import dev.inlay.protocol.internal.workflow.ChildWorkflowInstanceCreatedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionCompletedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.ParentInstanceInfo;
import dev.inlay.protocol.internal.workflow.TaskRouter;

/**
 * Work outside a workflow that follows from its history. It is performed at least once; its receiver recognizes a repetition.
 *
 * @param event the one that it follows from
 */
public record SideEffect(Kind kind, WorkflowGeneration run, HistoryEvent event) {

    /** What must be done. */
    public enum Kind {
        RUN_ACTIVITY,
        CREATE_TIMER,
        START_CHILD,
        /** Its event is the start, which no history of the caller has. So it always precedes the commit of its step. */
        START_DETACHED,
        /** Its event is the start. */
        CREATE_START_TIMER,
        DELETE_TIMER,
        TERMINATE_CHILD,
        /** For a child of an earlier run. The code cancels those of its own. */
        CANCEL_CHILD,
        /** Its event is the end, as that of the next two. */
        TELL_PARENT,
        SCHEDULE_PURGE,
        /** No code runs for a termination, so the engine returns the permits. */
        LEAVE_QUEUE
    }

    /** Side effects with the same subject are performed one after the other. */
    public record Subject(String executionId, long generation, int id) {}

    public Subject subject() {
        // Ids of tasks are not negative.
        return new Subject(
                run.executionId(), run.generation(), Events.isTask(event) ? event.getEventId() : -1 - kind.ordinal());
    }

    /** Whether it begins a task, which is in vain once the task has a result or the run is over. */
    public boolean beginsTask() {
        return kind == Kind.RUN_ACTIVITY || kind == Kind.CREATE_TIMER || kind == Kind.START_CHILD;
    }

    /** A timer that is not deleted fires without an effect, so nothing has to ensure that it is. */
    public boolean needsRecovery() {
        return kind != Kind.DELETE_TIMER;
    }

    /** The application that has the activity, the child or the parent; empty for this one. */
    public String appId() {
        return kind == Kind.TELL_PARENT
                ? run.start().getParentInstance().getAppID()
                : event.getRouter().getTargetAppID();
    }

    /** Whether it goes to an application other than this one. */
    public boolean leaves(String ownAppId) {
        return !EventAppIds.isOwn(appId(), ownAppId);
    }

    /** For {@link Kind#START_CHILD}. */
    public HistoryEvent startOfChild(String namespace) {
        ChildWorkflowInstanceCreatedEvent child = event.getChildWorkflowInstanceCreated();
        ExecutionStartedEvent.Builder start = ExecutionStartedEvent.newBuilder()
                .setName(child.getName())
                .setInlayContext(run.start().getInlayContext())
                .setInlayIsRetried(run.start().getInlayIsRetried())
                .setInlaySkipsQueue(child.getInlaySkipsQueue())
                .setInlayNeedsNewId(child.getInlayNeedsNewId())
                .setInlayResumes(child.getInlayResumes())
                .setWorkflowInstance(Actions.derived(child.getInstanceId(), run, Integer.toString(event.getEventId())))
                .setParentInstance(ParentInstanceInfo.newBuilder()
                        .setTaskScheduledId(event.getEventId())
                        .setName(StringValue.of(run.name()))
                        .setWorkflowInstance(run.instance())
                        .setAppID(event.getRouter().getSourceAppID())
                        .setAppNamespace(namespace));
        if (Lineages.isKept(run)) {
            start.setInlayLineage(Lineages.ofChild(run));
        }
        if (child.hasInput()) {
            start.setInput(child.getInput());
        }
        if (child.hasInlayRunCall()) {
            start.getInlayNotesBuilder().setRunCall(child.getInlayRunCall());
        }
        if (child.hasParentTraceContext()) {
            start.setParentTraceContext(child.getParentTraceContext());
        }
        return Events.at(Events.instant(event.getTimestamp()))
                .setRouter(event.getRouter())
                .setExecutionStarted(start)
                .build();
    }

    /** For {@link Kind#TELL_PARENT}. */
    public Arrival resultForParent(String ownAppId) {
        ParentInstanceInfo parent = run.start().getParentInstance();
        ExecutionCompletedEvent end = event.getExecutionCompleted();
        HistoryEvent.Builder result = Events.at(Events.instant(event.getTimestamp()))
                .setRouter(TaskRouter.newBuilder()
                        .setSourceAppID(ownAppId)
                        .setTargetAppID(parent.hasAppID() ? parent.getAppID() : ownAppId));
        if (end.getWorkflowStatus() == OrchestrationStatus.ORCHESTRATION_STATUS_COMPLETED) {
            ChildWorkflowInstanceCompletedEvent.Builder completed = result.getChildWorkflowInstanceCompletedBuilder()
                    .setTaskScheduledId(parent.getTaskScheduledId())
                    .setInlayStamp(end.getInlayStamp());
            if (end.hasResult()) {
                completed.setResult(end.getResult());
            }
        } else {
            result.getChildWorkflowInstanceFailedBuilder()
                    .setTaskScheduledId(parent.getTaskScheduledId())
                    .setFailureDetails(
                            end.hasFailureDetails()
                                    ? end.getFailureDetails()
                                    : Events.failure(
                                            "WorkflowTerminated",
                                            "the child workflow '" + run.instanceId() + "' was terminated"));
        }
        return new Arrival(result.build(), 0, Events.executionId(parent.getWorkflowInstance()));
    }
}
