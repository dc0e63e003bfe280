package dev.inlay.benchmarks.workflow;

import io.dapr.config.Properties;
import io.dapr.durabletask.Task;
import io.dapr.workflows.Workflow;
import io.dapr.workflows.WorkflowContext;
import io.dapr.workflows.WorkflowStub;
import io.dapr.workflows.runtime.WorkflowRuntimeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/** The workflows of the benchmarks. Each returns the sum of the doubles of the numbers from 1 to its size. */
final class SampleWorkflows {

    /** Its input is the number of activities. */
    static final String SEQUENCE = "Sequence";

    /** Its input is the number of activities. */
    static final String FAN_OUT = "FanOut";

    /** Waits for the event {@link #WAKE}, which has the size, with a timeout. It has no activities. */
    static final String SLEEPER = "Sleeper";

    static final String WAKE = "wake";

    private static final String DOUBLE = "Double";

    /** Logs each step and activity at INFO. A logger keeps its level only while it is referenced. */
    private static final Logger SDK_LOG = Logger.getLogger("io.dapr.durabletask");

    private SampleWorkflows() {}

    /** The SDK needs the canonical name of a class, which a lambda lacks. */
    private record Named(WorkflowStub create) implements Workflow {}

    static int expectedOutput(int size) {
        return size * (size + 1);
    }

    /** Starts a worker. The SDK allows one in the life of a JVM. */
    static void startWorker(Properties sidecar) {
        SDK_LOG.setLevel(Level.WARNING);
        WorkflowRuntimeBuilder builder = new WorkflowRuntimeBuilder(sidecar);
        builder.registerActivity(DOUBLE, activity -> 2 * activity.getInput(Integer.class));
        Map.<String, WorkflowStub>of(
                        SEQUENCE, SampleWorkflows::sequence,
                        FAN_OUT, SampleWorkflows::fanOut,
                        SLEEPER, SampleWorkflows::sleeper)
                .forEach((name, code) -> builder.registerWorkflow(name, new Named(code), null, null));
        builder.build().start(false);
    }

    private static void sequence(WorkflowContext flow) {
        int size = flow.getInput(Integer.class);
        int sum = 0;
        for (int number = 1; number <= size; number++) {
            sum += flow.callActivity(DOUBLE, number, Integer.class).await();
        }
        flow.complete(sum);
    }

    private static void fanOut(WorkflowContext flow) {
        List<Task<Integer>> tasks = IntStream.rangeClosed(1, flow.getInput(Integer.class))
                .mapToObj(number -> flow.callActivity(DOUBLE, number, Integer.class))
                .toList();
        flow.complete(
                flow.allOf(tasks).await().stream().mapToInt(Integer::intValue).sum());
    }

    private static void sleeper(WorkflowContext flow) {
        flow.complete(expectedOutput(flow.waitForExternalEvent(WAKE, Duration.ofDays(1), Integer.class)
                .await()));
    }
}
