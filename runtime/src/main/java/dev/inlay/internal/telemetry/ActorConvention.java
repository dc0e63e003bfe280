package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.ActorKeys;
import dev.inlay.internal.telemetry.InlayObservation.ActorSpanKeys;
import dev.inlay.message.InvokeResponse;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** Names and keys for calls of actors. */
abstract class ActorConvention<C extends Observation.Context & ActorCallContext> implements ObservationConvention<C> {

    private static final int MAX_TYPES = 200;
    private static final KeyValue SERVICE = ActorSpanKeys.SERVICE.withValue("ServiceInvocation");

    /** Limited, because callers choose the types. */
    private final LabelValues types = new LabelValues(MAX_TYPES, "OTHER");

    /** For callers. */
    static final class Client extends ActorConvention<ActorClientObservationContext> {

        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof ActorClientObservationContext;
        }

        @Override
        public String getName() {
            return InlayObservation.ACTOR_CLIENT.getName();
        }
    }

    /** For callees. */
    static final class Server extends ActorConvention<ActorServerObservationContext> {

        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof ActorServerObservationContext;
        }

        @Override
        public String getName() {
            return InlayObservation.ACTOR_SERVER.getName();
        }
    }

    @Override
    public String getContextualName(C call) {
        return "CallActor/" + call.actorType() + "/" + call.request().method();
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(C call) {
        InvokeResponse response = call.response();
        return KeyValues.of(
                ActorKeys.TYPE.withValue(types.of(call.actorType())),
                ActorKeys.STATUS.withValue(response == null ? "none" : Integer.toString(response.status())));
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(C call) {
        return KeyValues.of(SERVICE, ActorSpanKeys.ACTOR.withValue(call.actorName()));
    }
}
