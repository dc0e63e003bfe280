package dev.inlay.benchmarks.workflow;

import io.dapr.config.Properties;
import io.dapr.workflows.client.DaprWorkflowClient;
import io.dapr.workflows.client.WorkflowRuntimeStatus;
import io.dapr.workflows.client.WorkflowState;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Runs the {@link SampleWorkflows} with the client of Dapr's SDK. A call fails if the status or the output is not the expected one. */
public final class WorkflowCaller implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final DaprWorkflowClient client;

    /** The client blocks, so each concurrent call needs a thread. */
    private final Scheduler threads = Schedulers.fromExecutorService(Executors.newCachedThreadPool());

    WorkflowCaller(int grpcPort) {
        this.client = new DaprWorkflowClient(sidecarAt(grpcPort));
    }

    static Properties sidecarAt(int grpcPort) {
        return new Properties(Map.of(Properties.GRPC_PORT.getName(), Integer.toString(grpcPort)));
    }

    /** Runs a workflow with activities in sequence to its end. */
    public Mono<String> sequence(int activities) {
        return call(() -> awaitOutput(client.scheduleNewWorkflow(SampleWorkflows.SEQUENCE, activities), activities));
    }

    /** Runs a workflow with concurrent activities to its end. */
    public Mono<String> fanOut(int activities) {
        return call(() -> awaitOutput(client.scheduleNewWorkflow(SampleWorkflows.FAN_OUT, activities), activities));
    }

    /** Starts a workflow that waits for an event, and returns its id when it is running. */
    public Mono<String> startSleeper() {
        return call(() -> {
            String id = client.scheduleNewWorkflow(SampleWorkflows.SLEEPER);
            require(WorkflowRuntimeStatus.RUNNING, id, client.waitForWorkflowStart(id, LIMIT, false));
            return id;
        });
    }

    /** Sends a sleeping workflow its event, and waits for its end. */
    public Mono<String> wake(String id, int number) {
        return call(() -> {
            client.raiseEvent(id, SampleWorkflows.WAKE, number);
            return awaitOutput(id, number);
        });
    }

    private Mono<String> call(Callable<String> blocking) {
        return Mono.fromCallable(blocking).subscribeOn(threads);
    }

    private String awaitOutput(String id, int size) throws TimeoutException {
        String output = require(WorkflowRuntimeStatus.COMPLETED, id, client.waitForWorkflowCompletion(id, LIMIT, true))
                .getSerializedOutput();
        String expected = Integer.toString(SampleWorkflows.expectedOutput(size));
        if (!expected.equals(output)) {
            throw new IllegalStateException(
                    "the workflow " + id + " has the output " + output + " (expected: " + expected + ")");
        }
        return id;
    }

    private static WorkflowState require(WorkflowRuntimeStatus status, String id, @Nullable WorkflowState state) {
        if (state == null || state.getRuntimeStatus() != status) {
            throw new IllegalStateException("the workflow " + id + " is " + state + " (expected: " + status + ")");
        }
        return state;
    }

    @Override
    public void close() throws InterruptedException {
        threads.dispose();
        client.close();
    }
}
