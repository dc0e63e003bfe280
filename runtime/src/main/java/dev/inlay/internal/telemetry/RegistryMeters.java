package dev.inlay.internal.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.tracing.propagation.Propagator;
import org.jspecify.annotations.Nullable;

/** The counters and gauges in the application's registry, for what no observation shows. Thread-safe. */
final class RegistryMeters implements InternalTelemetry, FailureListener {

    private final MeterRegistry registry;
    private final Propagator propagator;
    private final Levels stuckActors;
    private final Counter failedJobs;
    private final Counter failedReminders;
    private final LabelValues topics = names();
    private @Nullable WorkflowListener workflows;

    RegistryMeters(MeterRegistry registry, Propagator propagator) {
        this.registry = registry;
        this.propagator = propagator;
        this.stuckActors = new Levels(
                registry, "inlay.actor.stuck", "The actors whose turn has not ended after 30 seconds.", "actor.type");
        this.failedJobs = failedTriggers(registry, "job");
        this.failedReminders = failedTriggers(registry, "reminder");
    }

    /** With the limit that the keys of observations have. */
    static LabelValues names() {
        return new LabelValues(InvokeNames.MAX_APPS, "OTHER");
    }

    private static Counter failedTriggers(MeterRegistry registry, String kind) {
        return Counter.builder("inlay.triggers.failed")
                .description("The triggers of jobs and reminders that have used up their attempts.")
                .tag("kind", kind)
                .register(registry);
    }

    @Override
    public synchronized WorkflowListener workflowListener() {
        if (workflows == null) {
            workflows = RegistryWorkflowMeters.of(registry);
        }
        return workflows;
    }

    @Override
    public FailureListener failureListener() {
        return this;
    }

    @Override
    public Propagator propagator() {
        return propagator;
    }

    @Override
    public void stuckTurnsChanged(String actorType, int change) {
        // Workflows have a gauge of their own.
        if (!ObservedTelemetry.isOfWorkflows(actorType)) {
            stuckActors.add(actorType, change);
        }
    }

    @Override
    public void triggerFailed(boolean isReminder) {
        (isReminder ? failedReminders : failedJobs).increment();
    }

    @Override
    public void deadLetterPublished(String pubsub, String topic) {
        Counter.builder("inlay.pubsub.dead.letters")
                .description("The events that were published to a dead letter topic.")
                .tag("component", pubsub)
                .tag("operation", topics.of(topic))
                .register(registry)
                .increment();
    }

    @Override
    public void deadLetterForwarded(String binding) {
        Counter.builder("inlay.bindings.dead.letters")
                .description("The events of an input binding that were sent to its dead letter binding.")
                .tag("component", binding)
                .register(registry)
                .increment();
    }
}
