package dev.inlay.internal.telemetry;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** Names and keys for calls from other applications. */
final class InvokeServerConvention implements ObservationConvention<InvokeServerObservationContext> {

    /** Limited, because callers choose the app ids. */
    private final LabelValues apps = new LabelValues(InvokeNames.MAX_APPS, "OTHER");

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof InvokeServerObservationContext;
    }

    @Override
    public String getName() {
        return InlayObservation.INVOKE_SERVER.getName();
    }

    @Override
    public String getContextualName(InvokeServerObservationContext context) {
        return InvokeNames.spanName(context.request());
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(InvokeServerObservationContext context) {
        return InvokeNames.timerKeys(context.request(), apps.of(context.callerAppId()), context.response());
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(InvokeServerObservationContext context) {
        return InvokeNames.spanKeys(context.request());
    }
}
