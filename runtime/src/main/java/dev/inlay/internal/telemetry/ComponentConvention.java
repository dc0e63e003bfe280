package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.ComponentKeys;
import dev.inlay.internal.telemetry.InlayObservation.ComponentSpanKeys;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** Names and keys for operations on components. */
final class ComponentConvention implements ObservationConvention<ComponentObservationContext> {

    /** Limited, because callers choose some of them, as topics. */
    private final LabelValues operations = new LabelValues(InvokeNames.MAX_APPS, "OTHER");

    private final ComponentObservation observation;

    ComponentConvention(ComponentObservation observation) {
        this.observation = observation;
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof ComponentObservationContext component
                && component.observation().equals(observation);
    }

    @Override
    public String getName() {
        return observation.getName();
    }

    @Override
    public String getContextualName(ComponentObservationContext context) {
        return observation.block() + "/" + context.component() + "/" + context.operation();
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(ComponentObservationContext context) {
        return KeyValues.of(
                ComponentKeys.COMPONENT.withValue(context.component()),
                ComponentKeys.OPERATION.withValue(operations.of(context.operation())));
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(ComponentObservationContext context) {
        return KeyValues.of(
                ComponentSpanKeys.SYSTEM.withValue(observation.block()),
                ComponentSpanKeys.NAME.withValue(context.component()));
    }
}
