package dev.inlay.internal.network.metrics;

import dev.inlay.internal.telemetry.WorkflowListener;
import java.time.Duration;

/** The metrics of workflows. The two gauges are Inlay's own. Thread-safe. */
final class WorkflowMeters implements WorkflowListener {

    private static final String PREFIX = "dapr_runtime_workflow_";
    private static final String NAMESPACE = "namespace";
    private static final String STATUS = "status";
    private static final String WORKFLOW = "workflow_name";
    private static final String ACTIVITY = "activity_name";

    private final String namespace;
    private final WorkflowListener next;
    private final Timed operations;
    private final Timed executions;
    private final Timed activityOperations;
    private final Timed activityExecutions;
    private final Meters.Distribution schedulingLatency;
    private final Meters.Distribution histories;
    private final Meters.Distribution inputs;
    private final Meters.Count allowed;
    private final Meters.Count denied;
    private final Meters.Value stuck;
    private final Meters.Value workers;

    private final class Timed {

        private final Meters.Count count;
        private final Meters.Distribution latency;

        Timed(Meters meters, String name, String subject, String label) {
            count = meters.counter(PREFIX + name + "_count", subject + ", by status.", NAMESPACE, label, STATUS);
            latency = meters.latency(
                    PREFIX + name + "_latency", subject + ": their time in milliseconds.", NAMESPACE, label, STATUS);
        }

        void record(String name, String status, Duration duration) {
            count.increment(namespace, name, status);
            if (duration.compareTo(Duration.ZERO) > 0) {
                latency.record(millis(duration), namespace, name, status);
            }
        }
    }

    /** @param next also learns of the workflows that end or are stuck */
    WorkflowMeters(Meters meters, String namespace, WorkflowListener next) {
        this.namespace = namespace;
        this.next = next;
        this.operations = new Timed(meters, "operation", "Calls of workflow clients", "operation");
        this.executions = new Timed(meters, "execution", "Workflows that have ended", WORKFLOW);
        this.activityOperations = new Timed(meters, "activity_operation", "Activities given to workers", ACTIVITY);
        this.activityExecutions = new Timed(meters, "activity_execution", "Activities that have ended", ACTIVITY);
        this.schedulingLatency = meters.latency(
                PREFIX + "scheduling_latency",
                "Time from when a workflow was due until it began, in milliseconds.",
                NAMESPACE,
                WORKFLOW);
        this.histories = meters.ratio(
                PREFIX + "payload_size_ratio",
                "The history of a step as a share of the max body size. Above 0.95 the workflow stalls.",
                NAMESPACE,
                WORKFLOW);
        this.inputs = meters.ratio(
                PREFIX + "activity_payload_size_ratio",
                "The input of an activity as a share of the max body size. Above 0.95 the workflow stalls.",
                NAMESPACE,
                WORKFLOW,
                ACTIVITY);
        this.allowed = decisions(meters, "allowed");
        this.denied = decisions(meters, "denied");
        this.stuck = meters.gauge(PREFIX + "stuck", "Workflows that cannot go on, by reason.", NAMESPACE, "reason");
        this.workers = meters.gauge(PREFIX + "workers", "Workers that are connected to this instance.", NAMESPACE);
    }

    private static Meters.Count decisions(Meters meters, String decision) {
        return meters.counter(
                PREFIX + "acl_action_" + decision + "_total",
                "Calls of other applications that the workflow access policies have " + decision + ".",
                "src_app_id",
                "type",
                "operation");
    }

    /** The times of events come from senders, and may be further apart than a long has nanoseconds. */
    private static double millis(Duration duration) {
        return duration.getSeconds() * 1e3 + Meters.millis(duration.getNano());
    }

    @Override
    public void operationEnded(String operation, String status, Duration latency) {
        operations.record(operation, status, latency);
    }

    @Override
    public void workflowBegan(String workflow, Duration delay) {
        schedulingLatency.record(Math.max(0, millis(delay)), namespace, workflow);
    }

    @Override
    public void workflowEnded(String workflow, String status, Duration latency) {
        executions.record(workflow, status.equals(TERMINATED) ? FAILED : status, latency);
        next.workflowEnded(workflow, status, latency);
    }

    @Override
    public void activityEnded(String activity, String status, Duration latency) {
        // The operation has succeeded if the worker has replied, also with a failure.
        activityOperations.record(activity, status.equals(FAILED) ? SUCCESS : status, latency);
        activityExecutions.record(activity, status, latency);
    }

    @Override
    public void payloadMeasured(String workflow, String activity, double ratio) {
        if (activity.isEmpty()) {
            histories.record(ratio, namespace, workflow);
        } else {
            inputs.record(ratio, namespace, workflow, activity);
        }
    }

    @Override
    public void accessDecided(String caller, String type, String operation, boolean isAllowed) {
        (isAllowed ? allowed : denied).increment(caller, type, operation);
    }

    @Override
    public void stuckWorkflowsChanged(String reason, int change) {
        stuck.add(change, namespace, reason);
        next.stuckWorkflowsChanged(reason, change);
    }

    @Override
    public void workersChanged(int count) {
        workers.set(count, namespace);
    }
}
