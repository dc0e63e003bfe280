package dev.inlay.internal.telemetry;

import io.micrometer.tracing.propagation.Propagator;

/**
 * The listeners that {@link Telemetry} cannot return, because a new method there would be frozen. The listener for actors implements this
 * interface, so that every decorator of a {@code Telemetry} passes it on. Thread-safe.
 */
public interface InternalTelemetry extends ActorListener {

    /** Registers its meters at the first call. */
    default WorkflowListener workflowListener() {
        return WorkflowListener.NONE;
    }

    default FailureListener failureListener() {
        return FailureListener.NONE;
    }

    /** Creates the spans. They are no observations, which cannot begin in the past or in another process. */
    default Propagator propagator() {
        return Propagator.NOOP;
    }

    static InternalTelemetry of(Telemetry telemetry) {
        return telemetry.actorListener() instanceof InternalTelemetry known ? known : new InternalTelemetry() {};
    }
}
