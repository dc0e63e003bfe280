package dev.inlay.internal.workflow.core;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Timestamp;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.ChildWorkflowInstanceFailedEvent;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.MethodCall;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.TaskCompletedEvent;
import dev.inlay.protocol.internal.workflow.TaskFailedEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.TimerFiredEvent;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates events, and reads what they have in common. */
public final class Events {

    /** The id of events that no action has caused. */
    private static final int NO_ID = -1;

    /** The type of the failure of a child that could not be created. */
    public static final String CHILD_NOT_STARTED = "ChildWorkflowNotStarted";

    /** The type of the failure of a task that an access policy forbids. */
    public static final String DENIED = "WorkflowAccessPolicyDenied";

    /** Of the events and activities that Inlay itself uses. */
    public static final String RESERVED_PREFIX = "inlay.";

    /** The name of the raised event that cancels a workflow class. */
    public static final String CANCEL = "inlay.cancel";

    public static final EventRaisedEvent CANCELLATION = EventRaisedEvent.newBuilder()
            .setName(CANCEL)
            .setInlayCall(MethodCall.getDefaultInstance())
            .build();

    /** The name of the timer that limits a workflow class. */
    public static final String DEADLINE = "workflow timeout";

    /** A timestamp of protobuf is in the years 1 to 9999. */
    private static final long FIRST_SECOND = -62_135_596_800L;

    private static final long LAST_SECOND = 253_402_300_799L;

    private Events() {}

    /** An event that no action has caused. */
    public static HistoryEvent.Builder at(Instant time) {
        return HistoryEvent.newBuilder().setEventId(NO_ID).setTimestamp(timestamp(time));
    }

    public static Timestamp timestamp(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }

    /** A time outside of the range of timestamps becomes the nearest one within. */
    public static Instant instant(Timestamp time) {
        long seconds = Math.max(FIRST_SECOND, Math.min(time.getSeconds(), LAST_SECOND));
        return Instant.ofEpochSecond(seconds, Math.max(0, Math.min(time.getNanos(), 999_999_999)));
    }

    /** Whether a timestamp can hold the time. */
    public static boolean isInRange(Instant time) {
        return time.getEpochSecond() >= FIRST_SECOND && time.getEpochSecond() <= LAST_SECOND;
    }

    /** As the APIs show it, such as {@code RUNNING}. */
    public static String nameOf(OrchestrationStatus status) {
        return status.name().replace("ORCHESTRATION_STATUS_", "");
    }

    public static TaskFailureDetails failure(String type, String message) {
        return TaskFailureDetails.newBuilder()
                .setErrorType(type)
                .setErrorMessage(message)
                .build();
    }

    /** Whether the event begins a task: an activity, a timer or a child. Its id is that of the task. */
    public static boolean isTask(HistoryEvent event) {
        return event.hasTaskScheduled() || event.hasTimerCreated() || event.hasChildWorkflowInstanceCreated();
    }

    public static boolean isCancellation(HistoryEvent event) {
        return event.getEventRaised().getName().equals(CANCEL);
    }

    /** For a raised event: whether it is neither an update nor one of Inlay's own. */
    public static boolean isSignal(HistoryEvent raised) {
        return raised.getEventRaised().getInlayCall().getUpdateId().isEmpty()
                && !raised.getEventRaised().getName().startsWith(RESERVED_PREFIX);
    }

    /** Whether the event says that a child was not started. */
    static boolean refusesChild(HistoryEvent event) {
        String type = event.getChildWorkflowInstanceFailed().getFailureDetails().getErrorType();
        return type.equals(CHILD_NOT_STARTED) || type.equals(DENIED);
    }

    /** By which a workflow recognizes a raised event that its sender repeats. */
    public static long fingerprint(HistoryEvent raised) {
        return RaisedEvents.fingerprint(raised);
    }

    /** The id of the task whose result the event is; null for other events. */
    public static @Nullable Integer resolvedTask(HistoryEvent event) {
        return switch (event.getEventTypeCase()) {
            case TASKCOMPLETED -> event.getTaskCompleted().getTaskScheduledId();
            case TASKFAILED -> event.getTaskFailed().getTaskScheduledId();
            case CHILDWORKFLOWINSTANCECOMPLETED ->
                event.getChildWorkflowInstanceCompleted().getTaskScheduledId();
            case CHILDWORKFLOWINSTANCEFAILED ->
                event.getChildWorkflowInstanceFailed().getTaskScheduledId();
            case TIMERFIRED -> event.getTimerFired().getTimerId();
            default -> null;
        };
    }

    /** Whether a result fits a task with its id. Each generation and each use of an instance id counts its tasks from 0. */
    static boolean fits(HistoryEvent result, HistoryEvent task) {
        String execution = task.getTaskScheduled().getTaskExecutionId();
        return switch (result.getEventTypeCase()) {
            case TASKCOMPLETED ->
                task.hasTaskScheduled()
                        && agree(execution, result.getTaskCompleted().getTaskExecutionId());
            case TASKFAILED ->
                task.hasTaskScheduled()
                        && agree(execution, result.getTaskFailed().getTaskExecutionId());
            case TIMERFIRED ->
                task.hasTimerCreated()
                        && task.getTimerCreated()
                                .getFireAt()
                                .equals(result.getTimerFired().getFireAt());
            default -> task.hasChildWorkflowInstanceCreated();
        };
    }

    /** A step that is repeated gives its activities another time and trace. */
    public static boolean isSameActivity(HistoryEvent one, HistoryEvent other) {
        return one.getTaskScheduled().toBuilder()
                .clearParentTraceContext()
                .build()
                .equals(other.getTaskScheduled().toBuilder()
                        .clearParentTraceContext()
                        .build());
    }

    /** Whether two ids are equal, or one is not known. */
    public static boolean agree(String one, String other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }

    public static String executionId(WorkflowInstance instance) {
        return instance.getExecutionId().getValue();
    }

    /** Lets the whole duration of a timer begin again. */
    static void restartTimer(HistoryEvent.Builder timer, Instant now) {
        Instant due = now.plus(Duration.between(
                instant(timer.getTimestamp()), instant(timer.getTimerCreated().getFireAt())));
        if (isInRange(due)) {
            timer.getTimerCreatedBuilder().setFireAt(timestamp(due));
        }
    }

    /** The id that the attempts and back-off timers of one call share; empty for other events. */
    public static String callOf(HistoryEvent task) {
        return task.hasTaskScheduled()
                ? task.getTaskScheduled().getTaskExecutionId()
                : task.getTimerCreated().getActivityRetry().getTaskExecutionId();
    }

    /** The id of the first task that has stood where this one does. */
    public static int placeOf(HistoryEvent task) {
        return task.hasInlayRetry() ? task.getInlayRetry().getPlace() : task.getEventId();
    }

    /** The result of a timer. */
    public static HistoryEvent fired(HistoryEvent timer, Instant now) {
        return at(now).setTimerFired(TimerFiredEvent.newBuilder()
                        .setTimerId(timer.getEventId())
                        .setFireAt(timer.getTimerCreated().getFireAt()))
                .build();
    }

    /** The result of an activity or a child that could not be started. */
    public static HistoryEvent refused(HistoryEvent task, TaskFailureDetails failure, Instant now) {
        return task.hasTaskScheduled()
                ? result(
                        task,
                        ActivityResponse.newBuilder().setFailureDetails(failure).build(),
                        now)
                : at(now).setChildWorkflowInstanceFailed(ChildWorkflowInstanceFailedEvent.newBuilder()
                                .setTaskScheduledId(task.getEventId())
                                .setFailureDetails(failure))
                        .build();
    }

    /** The result of an activity. */
    public static HistoryEvent result(HistoryEvent task, ActivityResponse response, Instant now) {
        HistoryEvent.Builder event = at(now);
        if (task.hasRouter()) {
            event.setRouter(task.getRouter());
        }
        String execution = task.getTaskScheduled().getTaskExecutionId();
        if (response.hasFailureDetails()) {
            return event.setTaskFailed(TaskFailedEvent.newBuilder()
                            .setTaskScheduledId(task.getEventId())
                            .setTaskExecutionId(execution)
                            .setFailureDetails(response.getFailureDetails()))
                    .build();
        }
        TaskCompletedEvent.Builder completed = TaskCompletedEvent.newBuilder()
                .setTaskScheduledId(task.getEventId())
                .setTaskExecutionId(execution)
                .setInlayStamp(response.getInlayStamp());
        if (response.hasResult()) {
            completed.setResult(response.getResult());
        }
        return event.setTaskCompleted(completed).build();
    }

    /** The size of events as a field of a message. */
    static long size(Collection<HistoryEvent> events) {
        long bytes = 0;
        for (HistoryEvent event : events) {
            bytes += size(event);
        }
        return bytes;
    }

    static int size(HistoryEvent event) {
        return CodedOutputStream.computeMessageSize(1, event);
    }

    /** Null if none matches. For the checks of each step, where a stream would cost more than the search. */
    public static @Nullable HistoryEvent first(List<HistoryEvent> events, Predicate<HistoryEvent> condition) {
        for (HistoryEvent event : events) {
            if (condition.test(event)) {
                return event;
            }
        }
        return null;
    }

    public static boolean any(List<HistoryEvent> events, Predicate<HistoryEvent> condition) {
        return first(events, condition) != null;
    }
}
