package dev.inlay.internal.workflow.core;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.BackendWorkflowState;
import dev.inlay.protocol.internal.workflow.ChildWorkflowInstanceCreatedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RerunParentInstanceInfo;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes a new workflow from the history of one that has ended, up to one of its tasks. */
public final class Rerun {

    private Rerun() {}

    /**
     * The history before the task. The inbox has the task and those that were open then, which is how Dapr's instances send them.
     *
     * @throws WorkflowException if the source or the request does not allow that
     */
    public static BackendWorkflowState fork(StoredInstance source, RerunWorkflowFromEventRequest request) {
        WorkflowGeneration run = source.run();
        if (run == null) {
            throw new WorkflowException(
                    Refusal.NOT_FOUND, "workflow instance does not exist with ID '" + source.id() + "'", null);
        } else if (!source.hasEnded()) {
            throw invalid("'" + source.id() + "' is not in a terminal state");
        } else if (run.start().hasParentInstance()) {
            throw invalid("'" + source.id() + "': cannot rerun from child-workflows");
        }
        HistoryEvent chosen = source.history().task(request.getEventID());
        int place = chosen == null ? request.getEventID() : Events.placeOf(chosen);
        BackendWorkflowState.Builder fork = BackendWorkflowState.newBuilder().setGeneration(1);
        Map<Integer, HistoryEvent> open = new LinkedHashMap<>();
        for (HistoryEvent event : source.history().events()) {
            if (event.getEventId() == request.getEventID()) {
                open.values()
                        .forEach(task -> fork.addInbox(
                                renamed(task, ChildIds.of(request.getNewInstanceID(), task.getEventId()))));
                return fork.addInbox(target(event, request)).build();
            }
            Integer resolved = Events.resolvedTask(event);
            HistoryEvent task = resolved == null ? null : open.remove(resolved);
            if (task != null) {
                fork.addHistory(task);
            }
            if (Events.isTask(event)) {
                open.put(event.getEventId(), event);
            } else if (event.hasExecutionStarted()) {
                fork.addHistory(Lineages.ofRerun(run, event, request.getNewInstanceID()));
            } else {
                fork.addHistory(withUuidsBefore(place, event));
            }
        }
        throw new WorkflowException(
                Refusal.NOT_FOUND, "does not have history event with ID '" + request.getEventID() + "'", null);
    }

    /** The step of the task may have drawn UUIDs after it, which the new workflow must not repeat. */
    private static HistoryEvent withUuidsBefore(int taskId, HistoryEvent event) {
        List<Integer> places = event.getWorkflowStarted().getInlayNotes().getUuidPlacesList();
        if (places.isEmpty()) {
            return event;
        }
        HistoryEvent.Builder cut = event.toBuilder();
        cut.getWorkflowStartedBuilder()
                .getInlayNotesBuilder()
                .clearUuidPlaces()
                .addAllUuidPlaces(
                        places.stream().filter(place -> place <= taskId).toList());
        return cut.build();
    }

    private static HistoryEvent renamed(HistoryEvent task, String childId) {
        if (!task.hasChildWorkflowInstanceCreated()) {
            return task;
        }
        HistoryEvent.Builder renamed = task.toBuilder();
        renamed.getChildWorkflowInstanceCreatedBuilder().setInstanceId(childId);
        return renamed.build();
    }

    private static HistoryEvent target(HistoryEvent event, RerunWorkflowFromEventRequest request) {
        int id = event.getEventId();
        if (!Events.isTask(event)) {
            throw new WorkflowException(
                    Refusal.NOT_FOUND,
                    "target event '" + goTypeOf(event) + "' with ID '" + id + "' is not an event that can be rerun",
                    null);
        } else if (event.hasTimerCreated() && request.getOverwriteInput()) {
            throw invalid("cannot write input to timer event '" + id + "'");
        } else if (!event.hasChildWorkflowInstanceCreated() && request.hasNewChildWorkflowInstanceID()) {
            throw invalid("cannot set new child workflow instance ID on "
                    + (event.hasTimerCreated() ? "timer" : "activity") + " event '" + id + "'");
        }
        RerunParentInstanceInfo origin = RerunParentInstanceInfo.newBuilder()
                .setInstanceID(request.getSourceInstanceID())
                .build();
        HistoryEvent.Builder task = renamed(
                event,
                request.hasNewChildWorkflowInstanceID()
                        ? request.getNewChildWorkflowInstanceID()
                        : ChildIds.of(request.getNewInstanceID(), id))
                .toBuilder();
        if (event.hasTimerCreated()) {
            task.getTimerCreatedBuilder().setRerunParentInstanceInfo(origin);
        } else if (event.hasTaskScheduled()) {
            TaskScheduledEvent.Builder activity = task.getTaskScheduledBuilder().setRerunParentInstanceInfo(origin);
            overwrite(request, activity::clearInput, activity::setInput);
            if (request.getOverwriteInput()) {
                activity.clearInlayStamp();
            }
            if (event.hasInlayRetry()) {
                Replacements.restartAttempts(task);
            }
        } else {
            ChildWorkflowInstanceCreatedEvent.Builder child =
                    task.getChildWorkflowInstanceCreatedBuilder().setRerunParentInstanceInfo(origin);
            overwrite(request, child::clearInput, child::setInput);
            if (request.getOverwriteInput() && child.hasInlayRunCall()) {
                child.getInlayRunCallBuilder().clearStamp();
            }
        }
        return task.build();
    }

    /** As in daprd's message. */
    private static String goTypeOf(HistoryEvent event) {
        FieldDescriptor field = HistoryEvent.getDescriptor()
                .findFieldByNumber(event.getEventTypeCase().getNumber());
        String name = field == null ? "unknown" : field.getName();
        return "*protos.HistoryEvent_" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static void overwrite(RerunWorkflowFromEventRequest request, Runnable clear, Consumer<StringValue> set) {
        if (request.getOverwriteInput() && request.hasInput()) {
            set.accept(request.getInput());
        } else if (request.getOverwriteInput()) {
            clear.run();
        }
    }

    /** The first commit of the new workflow. */
    public static Commit commit(BackendWorkflowState fork, Instant now) {
        if (fork.getInboxCount() == 0
                || !fork.getInboxList().stream().allMatch(Events::isTask)
                || StoredInstance.startAmong(fork.getHistoryList()) == null) {
            throw invalid("a rerun needs a history with a start, and tasks to begin");
        }
        Stream<HistoryEvent> tasks = fork.getInboxList().stream().map(task -> begunAt(now, task));
        return new Commit(
                1, Stream.concat(fork.getHistoryList().stream(), tasks).toList(), List.of(), null, null);
    }

    private static HistoryEvent begunAt(Instant now, HistoryEvent task) {
        HistoryEvent.Builder begun = task.toBuilder();
        if (task.getTimerCreated().getName().equals(Events.DEADLINE)) {
            Events.restartTimer(begun, now);
        }
        return begun.setTimestamp(Events.timestamp(now)).build();
    }

    /** The run that a {@link #commit} begins. */
    public static WorkflowGeneration run(String instanceId, Commit commit) {
        return new WorkflowGeneration(
                instanceId,
                commit.generation(),
                Objects.requireNonNull(StoredInstance.startAmong(commit.appended()))
                        .getExecutionStarted());
    }

    private static WorkflowException invalid(String message) {
        return new WorkflowException(Refusal.INVALID, message, null);
    }
}
