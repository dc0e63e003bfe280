package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.ComponentKeys;
import dev.inlay.internal.telemetry.InlayObservation.ComponentSpanKeys;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** Names and keys for calls to the application that components led to. */
final class InboundConvention implements ObservationConvention<InboundObservationContext> {

    private final ComponentObservation observation;

    InboundConvention(ComponentObservation observation) {
        this.observation = observation;
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof InboundObservationContext inbound
                && inbound.observation().equals(observation);
    }

    @Override
    public String getName() {
        return observation.getName();
    }

    @Override
    public String getContextualName(InboundObservationContext context) {
        return observation.block() + "/" + context.operation();
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(InboundObservationContext context) {
        return KeyValues.of(
                ComponentKeys.COMPONENT.withValue(context.component()),
                ComponentKeys.OPERATION.withValue(context.operation()));
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(InboundObservationContext context) {
        return KeyValues.of(
                ComponentSpanKeys.SYSTEM.withValue(observation.block()),
                ComponentSpanKeys.NAME.withValue(context.component()));
    }
}
