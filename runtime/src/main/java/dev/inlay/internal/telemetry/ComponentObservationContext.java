package dev.inlay.internal.telemetry;

import io.micrometer.observation.Observation;

/** The context of an observed operation on a component. */
public final class ComponentObservationContext extends Observation.Context {

    private final ComponentObservation observation;
    private final String component;
    private final String operation;

    public ComponentObservationContext(ComponentObservation observation, String component, String operation) {
        this.observation = observation;
        this.component = component;
        this.operation = operation;
    }

    public ComponentObservation observation() {
        return observation;
    }

    /** The component's name. */
    public String component() {
        return component;
    }

    /** The operation: get, set, delete, … */
    public String operation() {
        return operation;
    }
}
