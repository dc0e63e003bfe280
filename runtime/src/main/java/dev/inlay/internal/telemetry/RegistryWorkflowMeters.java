package dev.inlay.internal.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;

/** The meters of workflows in the application's registry. Thread-safe. */
final class RegistryWorkflowMeters implements WorkflowListener {

    private final MeterRegistry registry;
    private final Levels stuck;
    private final LabelValues names = RegistryMeters.names();

    private RegistryWorkflowMeters(MeterRegistry registry) {
        this.registry = registry;
        this.stuck = new Levels(registry, "inlay.workflow.stuck", "The workflows that cannot go on.", "reason");
    }

    /** Returns the interface, so that the verification of a caller does not load it. */
    static WorkflowListener of(MeterRegistry registry) {
        return new RegistryWorkflowMeters(registry);
    }

    @Override
    public void workflowEnded(String workflow, String status, Duration latency) {
        if (!status.equals(RECOVERABLE)) {
            Counter.builder("inlay.workflow.ended")
                    .description("The workflows that have ended.")
                    .tag("workflow.name", names.of(workflow))
                    .tag("status", status.equals(SUCCESS) ? "completed" : status)
                    .register(registry)
                    .increment();
        }
    }

    @Override
    public void stuckWorkflowsChanged(String reason, int change) {
        stuck.add(reason, change);
    }
}
