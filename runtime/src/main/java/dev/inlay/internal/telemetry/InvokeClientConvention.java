package dev.inlay.internal.telemetry;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** Names and keys for calls to other applications. */
final class InvokeClientConvention implements ObservationConvention<InvokeClientObservationContext> {

    /** Limited, because callers choose the app ids. */
    private final LabelValues apps = new LabelValues(InvokeNames.MAX_APPS, "OTHER");

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof InvokeClientObservationContext;
    }

    @Override
    public String getName() {
        return InlayObservation.INVOKE_CLIENT.getName();
    }

    @Override
    public String getContextualName(InvokeClientObservationContext context) {
        return InvokeNames.spanName(context.request());
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(InvokeClientObservationContext context) {
        return InvokeNames.timerKeys(
                context.request(), apps.of(context.request().appId()), context.response());
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(InvokeClientObservationContext context) {
        return InvokeNames.spanKeys(context.request());
    }
}
