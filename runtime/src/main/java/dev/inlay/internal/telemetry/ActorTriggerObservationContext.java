package dev.inlay.internal.telemetry;

import io.micrometer.observation.Observation;

/** The context of an observed delivery of a reminder or timer. */
public final class ActorTriggerObservationContext extends Observation.Context {

    private final String actorType;
    private final String actorId;
    private final String kind;
    private final String triggerName;

    ActorTriggerObservationContext(String actorType, String actorId, String kind, String triggerName) {
        this.actorType = actorType;
        this.actorId = actorId;
        this.kind = kind;
        this.triggerName = triggerName;
    }

    public String actorType() {
        return actorType;
    }

    public String actorId() {
        return actorId;
    }

    /** {@code reminder} or {@code timer}. */
    public String kind() {
        return kind;
    }

    /** The name of the reminder or timer. */
    public String triggerName() {
        return triggerName;
    }
}
