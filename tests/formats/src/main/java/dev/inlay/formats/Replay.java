package dev.inlay.formats;

import com.google.protobuf.StringValue;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowRequest;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs the code of a workflow on all events, until it needs one that is missing. */
public final class Replay {

    private final List<HistoryEvent> events = new ArrayList<>();
    private final Deque<HistoryEvent> raised = new ArrayDeque<>();
    private final WorkflowResponse.Builder response = WorkflowResponse.newBuilder();
    private final ExecutionStartedEvent start;
    private int nextId;

    private static final class Suspension extends RuntimeException {}

    private Replay(WorkflowRequest request) {
        events.addAll(request.getPastEventsList());
        events.addAll(request.getNewEventsList());
        events.stream().filter(HistoryEvent::hasEventRaised).forEach(raised::add);
        start = find(HistoryEvent::hasExecutionStarted).orElseThrow().getExecutionStarted();
        response.setInstanceId(request.getInstanceId());
    }

    /** The reply to an item that has a request for a workflow. */
    public static WorkflowResponse answer(WorkItem item, Function<Replay, String> code) {
        return new Replay(item.getWorkflowRequest())
                .run(code)
                .setCompletionToken(item.getCompletionToken())
                .build();
    }

    public String name() {
        return start.getName();
    }

    public String input() {
        return start.getInput().getValue();
    }

    public void customStatus(String status) {
        response.setCustomStatus(StringValue.of(status));
    }

    private Optional<HistoryEvent> find(Predicate<HistoryEvent> condition) {
        return events.stream().filter(condition).findFirst();
    }

    private WorkflowResponse.Builder run(Function<Replay, String> code) {
        try {
            if (find(HistoryEvent::hasExecutionTerminated).isPresent()) {
                end(OrchestrationStatus.ORCHESTRATION_STATUS_TERMINATED, "");
            } else {
                end(OrchestrationStatus.ORCHESTRATION_STATUS_COMPLETED, code.apply(this));
            }
            return response;
        } catch (Suspension waits) {
            return response;
        }
    }

    private CompleteWorkflowAction.Builder end(OrchestrationStatus status, String result) {
        return response.addActionsBuilder()
                .setId(nextId++)
                .getCompleteWorkflowBuilder()
                .setWorkflowStatus(status)
                .setResult(StringValue.of(result));
    }

    private int begin(String appId, Consumer<WorkflowAction.Builder> content) {
        int id = nextId++;
        if (find(event -> Events.isTask(event) && event.getEventId() == id).isEmpty()) {
            WorkflowAction.Builder action = response.addActionsBuilder().setId(id);
            if (!appId.isEmpty()) {
                action.getRouterBuilder().setTargetAppID(appId);
            }
            content.accept(action);
        }
        return id;
    }

    public int activity(String appId, String activity, String input) {
        return begin(
                appId,
                action -> action.getScheduleTaskBuilder().setName(activity).setInput(StringValue.of(input)));
    }

    public int child(String appId, String workflow, String input) {
        return begin(
                appId,
                action -> action.getCreateChildWorkflowBuilder()
                        .setInstanceId(response.getInstanceId() + "-child")
                        .setName(workflow)
                        .setInput(StringValue.of(input)));
    }

    /** @param event whose timeout it is; empty for none */
    public int timer(Duration afterStart, String event) {
        Instant started = Events.instant(events.get(0).getTimestamp());
        return begin("", action -> {
            action.getCreateTimerBuilder().setFireAt(Events.timestamp(started.plus(afterStart)));
            if (!event.isEmpty()) {
                action.getCreateTimerBuilder().getExternalEventBuilder().setName(event);
            }
        });
    }

    /** The result of a task, or the type of its failure. */
    public String join(int task) {
        HistoryEvent result = find(event -> Integer.valueOf(task).equals(Events.resolvedTask(event)))
                .orElseThrow(Suspension::new);
        return result.getTaskCompleted().getResult().getValue()
                + result.getChildWorkflowInstanceCompleted().getResult().getValue()
                + result.getTaskFailed().getFailureDetails().getErrorType()
                + result.getChildWorkflowInstanceFailed().getFailureDetails().getErrorType();
    }

    public String event() {
        if (raised.isEmpty()) {
            throw new Suspension();
        }
        return raised.remove().getEventRaised().getInput().getValue();
    }

    public String continueAsNew(String input) {
        end(OrchestrationStatus.ORCHESTRATION_STATUS_CONTINUED_AS_NEW, input).addAllCarryoverEvents(raised);
        throw new Suspension();
    }
}
