package dev.inlay.internal.network.metrics;

import dev.inlay.internal.telemetry.FailureListener;
import dev.inlay.internal.telemetry.InternalTelemetry;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.telemetry.WorkflowListener;
import io.micrometer.tracing.propagation.Propagator;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of actors. Dapr defines some more, of reminders and of its connection to placement, but does not record them.
 * Thread-safe.
 */
final class ActorMeters implements InternalTelemetry {

    private static final String TYPE = "actor_type";
    private static final String SUCCESS = "success";

    private final Meters.Value waitingCalls;
    private final Meters.Value stuckTurns;
    private final Meters.Value timers;
    private final Meters.Count timersDelivered;
    private final Meters.Count remindersDelivered;
    private final Meters.Count moved;
    private final Meters.Count deactivated;
    private final Meters.Count deactivationsFailed;
    private final Meters meters;
    private final String namespace;
    private final Telemetry tracing;
    private @Nullable WorkflowListener workflows;

    ActorMeters(Meters meters, String namespace, Telemetry tracing) {
        this.meters = meters;
        this.namespace = namespace;
        this.tracing = tracing;
        this.waitingCalls = meters.gauge(
                "dapr_runtime_actor_pending_actor_calls", "Calls that wait for other calls of the same actor.", TYPE);
        this.stuckTurns = meters.gauge(
                "dapr_runtime_actor_stuck_turns",
                "Turns that the application has not finished after 30 seconds.",
                TYPE);
        this.timers = meters.gauge("dapr_runtime_actor_timers", "Timers of active actors.", TYPE);
        this.timersDelivered = meters.counter(
                "dapr_runtime_actor_timers_fired_total", "Timers that were due, by success.", TYPE, SUCCESS);
        this.remindersDelivered = meters.counter(
                "dapr_runtime_actor_reminders_fired_total", "Reminders that were due, by success.", TYPE, SUCCESS);
        this.moved = meters.counter(
                "dapr_runtime_actor_rebalanced_total", "Active actors that had to move to another instance.", TYPE);
        this.deactivated = meters.counter("dapr_runtime_actor_deactivated_total", "Deactivated actors.", TYPE);
        this.deactivationsFailed = meters.counter(
                "dapr_runtime_actor_deactivated_failed_total",
                "Actors whose application failed to deactivate them.",
                TYPE);
    }

    @Override
    public synchronized WorkflowListener workflowListener() {
        if (workflows == null) {
            workflows = new WorkflowMeters(
                    meters, namespace, InternalTelemetry.of(tracing).workflowListener());
        }
        return workflows;
    }

    @Override
    public FailureListener failureListener() {
        return FailureListener.of(tracing);
    }

    @Override
    public Propagator propagator() {
        return InternalTelemetry.of(tracing).propagator();
    }

    @Override
    public void waitingCallsChanged(String actorType, int change) {
        waitingCalls.add(change, actorType);
    }

    @Override
    public void stuckTurnsChanged(String actorType, int change) {
        stuckTurns.add(change, actorType);
        tracing.actorListener().stuckTurnsChanged(actorType, change);
    }

    @Override
    public void timersChanged(String actorType, int change) {
        timers.add(change, actorType);
    }

    @Override
    public void timerDelivered(String actorType, boolean isSuccess) {
        timersDelivered.increment(actorType, Boolean.toString(isSuccess));
    }

    @Override
    public void reminderDelivered(String actorType, boolean isSuccess) {
        remindersDelivered.increment(actorType, Boolean.toString(isSuccess));
    }

    @Override
    public void actorMoved(String actorType) {
        moved.increment(actorType);
    }

    @Override
    public void actorDeactivated(String actorType, boolean isSuccess) {
        (isSuccess ? deactivated : deactivationsFailed).increment(actorType);
    }
}
