package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;

/** The context of an observed call to another application. Tracing writes its headers into the request. */
public final class InvokeClientObservationContext extends OutgoingCallContext {

    InvokeClientObservationContext(InvokeRequest request, boolean continuesObservation) {
        super(request, request.appId(), continuesObservation);
    }
}
