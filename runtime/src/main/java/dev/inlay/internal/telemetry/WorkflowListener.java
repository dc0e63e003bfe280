package dev.inlay.internal.telemetry;

import java.time.Duration;

/**
 * Is notified of what happens to workflows in this instance. A status is Dapr's: {@code success}, {@code failed}, or {@code recoverable}
 * for code that could not be run and is tried again. Called on event loops, so it must not block. Thread-safe.
 */
public interface WorkflowListener {

    WorkflowListener NONE = new WorkflowListener() {};

    String SUCCESS = "success";
    String FAILED = "failed";
    String RECOVERABLE = "recoverable";

    /** Only for {@link #workflowEnded}. Dapr counts it as a failure. */
    String TERMINATED = "terminated";

    /** A call of a client has ended. */
    default void operationEnded(String operation, String status, Duration latency) {}

    /** @param delay since the workflow was due */
    default void workflowBegan(String workflow, Duration delay) {}

    /** @param latency zero if it is not known */
    default void workflowEnded(String workflow, String status, Duration latency) {}

    default void activityEnded(String activity, String status, Duration latency) {}

    /**
     * @param activity empty for the history of the workflow
     * @param ratio to the max body size
     */
    default void payloadMeasured(String workflow, String activity, double ratio) {}

    /**
     * The access policies have judged the call of another application.
     *
     * @param type {@code workflow} or {@code activity}
     */
    default void accessDecided(String caller, String type, String operation, boolean isAllowed) {}

    /** @param change 1 or -1 */
    default void stuckWorkflowsChanged(String reason, int change) {}

    default void workersChanged(int count) {}
}
