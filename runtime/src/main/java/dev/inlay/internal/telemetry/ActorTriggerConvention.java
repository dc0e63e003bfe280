package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.ActorKeys;
import dev.inlay.internal.telemetry.InlayObservation.ActorSpanKeys;
import dev.inlay.internal.telemetry.InlayObservation.ActorTriggerKeys;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** Names and keys for deliveries of reminders and timers. */
final class ActorTriggerConvention implements ObservationConvention<ActorTriggerObservationContext> {

    private final LabelValues types = new LabelValues(InvokeNames.MAX_APPS, "OTHER");

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof ActorTriggerObservationContext;
    }

    @Override
    public String getName() {
        return InlayObservation.ACTOR_TRIGGER.getName();
    }

    @Override
    public String getContextualName(ActorTriggerObservationContext context) {
        return context.kind() + "/" + context.actorType() + "/" + context.triggerName();
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(ActorTriggerObservationContext context) {
        return KeyValues.of(
                ActorKeys.TYPE.withValue(types.of(context.actorType())),
                ActorTriggerKeys.KIND.withValue(context.kind()));
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(ActorTriggerObservationContext context) {
        return KeyValues.of(ActorSpanKeys.ACTOR.withValue(context.actorType() + "." + context.actorId()));
    }
}
