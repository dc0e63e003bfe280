package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.ApiKeys;
import dev.inlay.internal.telemetry.InlayObservation.ApiSpanKeys;
import dev.inlay.message.GrpcOutcome;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import org.jspecify.annotations.Nullable;

/**
 * Names and keys for calls of the gRPC API. They have the same keys as HTTP requests, because both use the same timer.
 */
final class GrpcApiConvention implements ObservationConvention<GrpcApiObservationContext> {

    private static final KeyValue PROTOCOL = ApiSpanKeys.PROTOCOL.withValue("grpc");
    private static final KeyValue VERB = ApiKeys.VERB.withValue("POST");

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof GrpcApiObservationContext;
    }

    @Override
    public String getName() {
        return InlayObservation.API.getName();
    }

    @Override
    public String getContextualName(GrpcApiObservationContext context) {
        return context.method();
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(GrpcApiObservationContext context) {
        return KeyValues.of(VERB, ApiKeys.STATUS.withValue(status(context.outcome())));
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(GrpcApiObservationContext context) {
        return KeyValues.of(
                PROTOCOL,
                ApiSpanKeys.API.withValue(context.method()),
                ApiSpanKeys.STATUS_CODE.withValue(status(context.outcome())));
    }

    private static String status(@Nullable GrpcOutcome outcome) {
        return outcome == null ? "none" : Integer.toString(outcome.httpStatus());
    }
}
