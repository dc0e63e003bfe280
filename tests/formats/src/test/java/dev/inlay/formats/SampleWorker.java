package dev.inlay.formats;

import com.google.protobuf.StringValue;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.WorkerStreams;
import dev.inlay.protocol.internal.workflow.ActivityRequest;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.GetWorkItemsRequest;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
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

    Disposable connect(ManagedRuntime runtime) {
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
            steps.accept(Replay.answer(item, this::workflow));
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
        String input = flow.input();
        return switch (flow.name()) {
            case "Ship" -> flow.join(flow.activity("", "Pack", input));
            case "Order" -> {
                String shipped = flow.join(flow.child("", "Ship", input));
                flow.customStatus("unpaid");
                flow.timer(Duration.ofDays(36_500), "pay");
                String payment = flow.event();
                flow.customStatus("paid");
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
            default -> throw new IllegalArgumentException(flow.name());
        };
    }
}
