package dev.inlay.sdk;

import io.dapr.config.Properties;
import io.dapr.durabletask.Task;
import io.dapr.durabletask.TaskCanceledException;
import io.dapr.durabletask.TaskFailedException;
import io.dapr.workflows.Workflow;
import io.dapr.workflows.WorkflowContext;
import io.dapr.workflows.WorkflowStub;
import io.dapr.workflows.WorkflowTaskOptions;
import io.dapr.workflows.WorkflowTaskRetryPolicy;
import io.dapr.workflows.client.DaprWorkflowClient;
import io.dapr.workflows.client.WorkflowState;
import io.dapr.workflows.runtime.WorkflowRuntime;
import io.dapr.workflows.runtime.WorkflowRuntimeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** A worker and a client of Dapr's Java SDK for workflows. The SDK allows one worker in the life of a JVM. */
final class SampleWorkflows implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(2);

    private static final int HUGE = 5 << 20;

    private final Map<String, Integer> runs = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final DaprWorkflowClient client;
    private final WorkflowRuntime worker;
    private final Thread reader;

    SampleWorkflows(int grpcPort) {
        Properties properties = new Properties(Map.of(Properties.GRPC_PORT.getName(), String.valueOf(grpcPort)));
        WorkflowRuntimeBuilder builder = new WorkflowRuntimeBuilder(properties);
        addActivities(builder);
        Map.<String, WorkflowStub>of(
                        "Chain", SampleWorkflows::chain,
                        "FanOut", SampleWorkflows::fanOut,
                        "Approval", SampleWorkflows::approval,
                        "Impatient", SampleWorkflows::impatient,
                        "Parent", SampleWorkflows::parent,
                        "Supervisor", SampleWorkflows::supervisor,
                        "Sum", SampleWorkflows::sum,
                        "Retrying", SampleWorkflows::retrying,
                        "Failing", flow -> flow.callActivity("Fail").await(),
                        "Survivor", SampleWorkflows::survivor)
                .forEach((name, code) -> builder.registerWorkflow(name, new Named(code), null, null));
        builder.registerWorkflow("Huge", new Named(SampleWorkflows::huge), null, null);
        this.client = new DaprWorkflowClient(properties);
        this.worker = builder.build();
        this.reader = new Thread(() -> worker.start(true), "workflow-worker");
        reader.start();
    }

    /** The SDK needs the canonical name of a class, which a lambda lacks. */
    private record Named(WorkflowStub create) implements Workflow {}

    private void addActivities(WorkflowRuntimeBuilder builder) {
        builder.registerActivity("Double", activity -> 2 * activity.getInput(Integer.class));
        builder.registerActivity("Count", activity -> count(activity.getInput(String.class)));
        builder.registerActivity("HangOnce", activity -> count(activity.getInput(String.class)) > 1 || closed.join());
        builder.registerActivity("Huge", activity -> "x".repeat(HUGE));
        builder.registerActivity("Fail", activity -> {
            throw new IllegalStateException("out of stock");
        });
        builder.registerActivity("FailTwice", activity -> {
            int attempt = count(activity.getInput(String.class));
            if (attempt <= 2) {
                throw new IllegalStateException("not yet");
            }
            return attempt;
        });
    }

    /** Its input says whose result is too large for gRPC. */
    private static void huge(WorkflowContext flow) {
        boolean isActivity = flow.getInput(String.class).equals("activity");
        flow.callActivity("Double", 1).await();
        flow.complete(isActivity ? flow.callActivity("Huge", String.class).await() : "x".repeat(HUGE));
    }

    private int count(String key) {
        return runs.merge(key, 1, Integer::sum);
    }

    private static void chain(WorkflowContext flow) {
        int value = flow.getInput(Integer.class);
        for (int i = 0; i < 3; i++) {
            value = flow.callActivity("Double", value, Integer.class).await();
        }
        flow.complete(value);
    }

    private static void fanOut(WorkflowContext flow) {
        List<Task<Integer>> tasks = IntStream.rangeClosed(1, flow.getInput(Integer.class))
                .mapToObj(i -> flow.callActivity("Double", i, Integer.class))
                .toList();
        flow.complete(
                flow.allOf(tasks).await().stream().mapToInt(Integer::intValue).sum());
    }

    private static void approval(WorkflowContext flow) {
        flow.setCustomStatus("waiting");
        flow.complete(flow.waitForExternalEvent("approve", Duration.ofHours(1), String.class)
                .await());
    }

    private static void impatient(WorkflowContext flow) {
        flow.createTimer(Duration.ofMillis(200)).await();
        try {
            flow.waitForExternalEvent("approve", Duration.ofMillis(200), String.class)
                    .await();
        } catch (TaskCanceledException e) {
            flow.complete("expired");
        }
    }

    private static void parent(WorkflowContext flow) {
        int result = flow.callChildWorkflow("Chain", 1, Integer.class).await();
        try {
            flow.callChildWorkflow("Failing").await();
        } catch (TaskFailedException e) {
            flow.complete(result);
        }
    }

    private static void supervisor(WorkflowContext flow) {
        flow.complete(flow.callChildWorkflow("Approval", "", flow.getInstanceId() + "-child", String.class)
                .await());
    }

    /** Adds one event in each generation, until one is 0. */
    private static void sum(WorkflowContext flow) {
        int total = flow.getInput(Integer.class);
        int amount = flow.waitForExternalEvent("add", Integer.class).await();
        if (amount == 0) {
            flow.complete(total);
        } else {
            flow.continueAsNew(total + amount, true);
        }
    }

    private static void retrying(WorkflowContext flow) {
        WorkflowTaskOptions options = new WorkflowTaskOptions(WorkflowTaskRetryPolicy.newBuilder()
                .setMaxNumberOfAttempts(5)
                .setFirstRetryInterval(Duration.ofMillis(100))
                .build());
        flow.complete(flow.callActivity("FailTwice", flow.getInstanceId(), options, Integer.class)
                .await());
    }

    private static void survivor(WorkflowContext flow) {
        for (String activity : List.of("Count", "HangOnce")) {
            flow.callActivity(activity, flow.getInstanceId() + activity).await();
        }
        flow.complete(flow.callChildWorkflow("Chain", 1, Integer.class).await());
    }

    DaprWorkflowClient client() {
        return client;
    }

    /** How often an activity of the workflow {@code Survivor} has begun. */
    int runs(String instanceId, String activity) {
        return runs.getOrDefault(instanceId + activity, 0);
    }

    WorkflowState awaitEnd(String instanceId) throws TimeoutException {
        return Objects.requireNonNull(client.waitForWorkflowCompletion(instanceId, LIMIT, true));
    }

    @Override
    public void close() throws InterruptedException {
        closed.complete(true);
        client.close();
        // Ends the stream of work items, for which the SDK would wait a minute.
        reader.interrupt();
        worker.close();
    }
}
