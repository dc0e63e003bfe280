package dev.inlay.formats;

import com.google.protobuf.StringValue;
import dev.inlay.InlayRuntime;
import dev.inlay.grpc.ReactiveCalls;
import dev.inlay.protocol.internal.workflow.ActivityRequest;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.GetWorkItemsRequest;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowRequest;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.workflow.internal.LazyWorkflows;
import dev.inlay.workflow.internal.WorkerStreams;
import dev.inlay.workflow.internal.core.Events;
import io.grpc.Channel;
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
import java.util.stream.Collectors;
import reactor.core.Disposable;

/**
 * A worker for Inlay and daprd, with the code of the workflows in the fixtures. An activity returns its name, its input and the name of the
 * worker, as {@code Pack(tea)@daprd}.
 *
 * @param otherApp has the first activity and the child of the workflow {@code Remote}
 * @param unanswered activities with this input never end
 */
record SampleWorker(String name, String otherApp, String unanswered) {

    SampleWorker(String name) {
        this(name, "warehouse", "none");
    }

    Disposable connect(InlayRuntime runtime) {
        WorkerStreams streams = runtime.client(LazyWorkflows.class).engine().workers();
        return streams.connect().subscribe(item -> run(item, streams::reply, streams::reply));
    }

    Disposable connect(Channel sidecar) {
        Consumer<WorkflowResponse> steps = response -> ReactiveCalls.unary(
                        sidecar, TaskHubSidecarServiceGrpc.getCompleteOrchestratorTaskMethod(), response)
                .onErrorComplete()
                .subscribe();
        Consumer<ActivityResponse> activities = response -> ReactiveCalls.unary(
                        sidecar, TaskHubSidecarServiceGrpc.getCompleteActivityTaskMethod(), response)
                .onErrorComplete()
                .subscribe();
        return ReactiveCalls.stream(
                        sidecar,
                        TaskHubSidecarServiceGrpc.getGetWorkItemsMethod(),
                        GetWorkItemsRequest.getDefaultInstance())
                .onErrorComplete()
                .subscribe(item -> run(item, steps, activities));
    }

    private void run(WorkItem item, Consumer<WorkflowResponse> steps, Consumer<ActivityResponse> activities) {
        ActivityRequest activity = item.getActivityRequest();
        if (item.hasWorkflowRequest()) {
            steps.accept(new Replay(item.getWorkflowRequest())
                    .run(this::workflow)
                    .setCompletionToken(item.getCompletionToken())
                    .build());
        } else if (!activity.getInput().getValue().equals(unanswered)) {
            activities.accept(ActivityResponse.newBuilder()
                    .setInstanceId(activity.getWorkflowInstance().getInstanceId())
                    .setTaskId(activity.getTaskId())
                    .setCompletionToken(item.getCompletionToken())
                    .setResult(StringValue.of(
                            activity.getName() + "(" + activity.getInput().getValue() + ")@" + name))
                    .build());
        }
    }

    private String workflow(Replay flow) {
        String input = flow.start.getInput().getValue();
        return switch (flow.start.getName()) {
            case "Ship" -> flow.join(flow.activity("", "Pack", input));
            case "Order" -> {
                String shipped = flow.join(flow.child("", "Ship", input));
                flow.response.setCustomStatus(StringValue.of("unpaid"));
                flow.timer(Duration.ofDays(36_500), "pay");
                String payment = flow.event();
                flow.response.setCustomStatus(StringValue.of("paid"));
                yield shipped + " " + flow.join(flow.activity("", "Charge", payment));
            }
            case "Nap" -> {
                flow.join(flow.timer(Duration.parse(input), ""));
                yield flow.join(flow.activity("", "Wake", input));
            }
            case "Counter" -> {
                String added = flow.event();
                yield added.equals("end") ? input : flow.continueAsNew(input + added);
            }
            case "Remote" -> {
                List<Integer> tasks = List.of(
                        flow.activity(otherApp, "Pack", input),
                        flow.child(otherApp, "Ship", input),
                        flow.activity("", "Charge", input));
                yield tasks.stream().map(flow::join).collect(Collectors.joining(" "));
            }
            default -> throw new IllegalArgumentException(flow.start.getName());
        };
    }

    /** Runs the code of a workflow on all events, until it needs one that is missing. */
    private static final class Replay {

        private final List<HistoryEvent> events = new ArrayList<>();
        private final Deque<HistoryEvent> raised = new ArrayDeque<>();
        private final WorkflowResponse.Builder response = WorkflowResponse.newBuilder();
        private final ExecutionStartedEvent start;
        private int nextId;

        private static final class Suspension extends RuntimeException {}

        Replay(WorkflowRequest request) {
            events.addAll(request.getPastEventsList());
            events.addAll(request.getNewEventsList());
            events.stream().filter(HistoryEvent::hasEventRaised).forEach(raised::add);
            start = find(HistoryEvent::hasExecutionStarted).orElseThrow().getExecutionStarted();
            response.setInstanceId(request.getInstanceId());
        }

        private Optional<HistoryEvent> find(Predicate<HistoryEvent> condition) {
            return events.stream().filter(condition).findFirst();
        }

        WorkflowResponse.Builder run(Function<Replay, String> code) {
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

        int activity(String appId, String activity, String input) {
            return begin(
                    appId,
                    action -> action.getScheduleTaskBuilder().setName(activity).setInput(StringValue.of(input)));
        }

        int child(String appId, String workflow, String input) {
            return begin(appId, action -> action.getCreateChildWorkflowBuilder()
                    .setInstanceId(response.getInstanceId() + "-child")
                    .setName(workflow)
                    .setInput(StringValue.of(input)));
        }

        /** @param event whose timeout it is; empty for none */
        int timer(Duration afterStart, String event) {
            Instant started = Events.instant(events.get(0).getTimestamp());
            return begin("", action -> {
                action.getCreateTimerBuilder().setFireAt(Events.timestamp(started.plus(afterStart)));
                if (!event.isEmpty()) {
                    action.getCreateTimerBuilder().getExternalEventBuilder().setName(event);
                }
            });
        }

        /** The result of a task, or the type of its failure. */
        String join(int task) {
            HistoryEvent result = find(event -> Integer.valueOf(task).equals(Events.resolvedTask(event)))
                    .orElseThrow(Suspension::new);
            return result.getTaskCompleted().getResult().getValue()
                    + result.getChildWorkflowInstanceCompleted().getResult().getValue()
                    + result.getTaskFailed().getFailureDetails().getErrorType()
                    + result.getChildWorkflowInstanceFailed()
                            .getFailureDetails()
                            .getErrorType();
        }

        String event() {
            if (raised.isEmpty()) {
                throw new Suspension();
            }
            return raised.remove().getEventRaised().getInput().getValue();
        }

        String continueAsNew(String input) {
            end(OrchestrationStatus.ORCHESTRATION_STATUS_CONTINUED_AS_NEW, input)
                    .addAllCarryoverEvents(raised);
            throw new Suspension();
        }
    }
}
