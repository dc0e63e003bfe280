package dev.inlay.internal.workflow;

import com.google.protobuf.StringValue;
import com.google.protobuf.Timestamp;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowRequest;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the code of a test's workflow can do. The code runs again on all events for each step, until it needs one that is missing. */
final class Flow {

    private final List<HistoryEvent> events = new ArrayList<>();
    private final Set<Integer> begun = new HashSet<>();

    /** Places among the events. */
    private final Map<Integer, Integer> results = new HashMap<>();

    private final Set<Integer> consumed = new HashSet<>();
    private final WorkflowResponse.Builder response = WorkflowResponse.newBuilder();
    private ExecutionStartedEvent start;
    private boolean isSuspended;
    private int nextId;

    /** The code of a workflow. Returns its result. */
    interface Code extends Function<Flow, String> {}

    /** The task has failed. */
    static final class TaskFailure extends RuntimeException {
        TaskFailure(TaskFailureDetails details) {
            super(details.getErrorType() + ": " + details.getErrorMessage(), null, false, false);
        }
    }

    private static final class Stop extends Error {
        Stop() {
            super(null, null, false, false);
        }
    }

    private Flow(WorkflowRequest request) {
        for (HistoryEvent event : Stream.concat(
                        request.getPastEventsList().stream(), request.getNewEventsList().stream())
                .toList()) {
            Integer task = Events.resolvedTask(event);
            if (event.hasExecutionStarted()) {
                start = event.getExecutionStarted();
            } else if ((Events.isTask(event) || event.hasDetachedWorkflowInstanceCreated())
                    && !begun.add(event.getEventId())) {
                throw new AssertionError("a task is begun twice: " + event);
            } else if (task != null && (!begun.contains(task) || results.put(task, events.size()) != null)) {
                throw new AssertionError("a result has no task, or comes twice: " + event);
            }
            isSuspended = event.hasExecutionSuspended() || (isSuspended && !event.hasExecutionResumed());
            events.add(event);
        }
    }

    static WorkflowResponse run(WorkflowRequest request, Function<String, Code> codeOf) {
        Flow flow = new Flow(request);
        flow.response.setInstanceId(request.getInstanceId());
        try {
            if (!flow.isSuspended) {
                String result = codeOf.apply(flow.start.getName()).apply(flow);
                flow.end(OrchestrationStatus.ORCHESTRATION_STATUS_COMPLETED).setResult(StringValue.of(result));
            }
        } catch (TaskFailure failure) {
            flow.end(OrchestrationStatus.ORCHESTRATION_STATUS_FAILED)
                    .setFailureDetails(Events.failure("TaskFailure", failure.getMessage()));
        } catch (Stop waitsOrContinues) {
            // The actions so far are the reply.
        }
        // Their order means nothing.
        List<WorkflowAction> actions = new ArrayList<>(flow.response.getActionsList());
        Collections.reverse(actions);
        return flow.response.clearActions().addAllActions(actions).build();
    }

    private CompleteWorkflowAction.Builder end(OrchestrationStatus status) {
        return response.addActionsBuilder()
                .setId(nextId++)
                .getCompleteWorkflowBuilder()
                .setWorkflowStatus(status);
    }

    String input() {
        return start.getInput().getValue();
    }

    String id() {
        return start.getWorkflowInstance().getInstanceId();
    }

    void patched(String name) {
        response.getVersionBuilder().addPatches(name);
    }

    void status(String status) {
        response.setCustomStatus(StringValue.of(status));
    }

    int begin(Consumer<WorkflowAction.Builder> action) {
        int id = nextId++;
        if (!begun.contains(id)) {
            action.accept(response.addActionsBuilder().setId(id));
        }
        return id;
    }

    int activity(String name, String input) {
        return begin(action -> action.getScheduleTaskBuilder().setName(name).setInput(StringValue.of(input)));
    }

    String call(String name, String input) {
        return join(activity(name, input));
    }

    /** @param id empty for the default */
    int child(String name, String id, String input) {
        return begin(action -> action.getCreateChildWorkflowBuilder()
                .setName(name)
                .setInstanceId(id)
                .setInput(StringValue.of(input)));
    }

    void detach(String name, String id, String input) {
        begin(action -> action.getCreateDetachedWorkflowBuilder()
                .setName(name)
                .setInstanceId(id)
                .setInput(StringValue.of(input)));
    }

    int timer(Duration delay) {
        return begin(action -> action.getCreateTimerBuilder().setFireAt(after(delay)));
    }

    private Timestamp after(Duration delay) {
        HistoryEvent step = events.stream()
                .filter(HistoryEvent::hasWorkflowStarted)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        return Events.timestamp(Events.instant(step.getTimestamp()).plus(delay));
    }

    String join(int task) {
        HistoryEvent result = events.get(Optional.ofNullable(results.get(task)).orElseThrow(Stop::new));
        if (result.hasTaskFailed() || result.hasChildWorkflowInstanceFailed()) {
            throw new TaskFailure(
                    result.hasTaskFailed()
                            ? result.getTaskFailed().getFailureDetails()
                            : result.getChildWorkflowInstanceFailed().getFailureDetails());
        }
        return (result.hasTaskCompleted()
                        ? result.getTaskCompleted().getResult()
                        : result.getChildWorkflowInstanceCompleted().getResult())
                .getValue();
    }

    String event(String name) {
        return take(next(name).orElseThrow(Stop::new));
    }

    /** Null if the timeout comes first. */
    String event(String name, Duration timeout) {
        int timer = begin(action -> action.getCreateTimerBuilder()
                .setFireAt(after(timeout))
                .getExternalEventBuilder()
                .setName(name));
        Integer fired = results.get(timer);
        Optional<Integer> raised = next(name).filter(place -> fired == null || place < fired);
        if (raised.isEmpty()) {
            join(timer);
        }
        return raised.map(this::take).orElse(null);
    }

    private Optional<Integer> next(String name) {
        return unconsumed()
                .filter(place -> events.get(place).getEventRaised().getName().equals(name))
                .findFirst();
    }

    private Stream<Integer> unconsumed() {
        return IntStream.range(0, events.size())
                .boxed()
                .filter(place -> events.get(place).hasEventRaised() && !consumed.contains(place));
    }

    private String take(int place) {
        consumed.add(place);
        return events.get(place).getEventRaised().getInput().getValue();
    }

    String continueAsNew(String input) {
        end(OrchestrationStatus.ORCHESTRATION_STATUS_CONTINUED_AS_NEW)
                .setResult(StringValue.of(input))
                .addAllCarryoverEvents(unconsumed().map(events::get).toList());
        throw new Stop();
    }
}
