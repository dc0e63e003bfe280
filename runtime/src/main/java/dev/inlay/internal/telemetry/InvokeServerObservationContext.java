package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;

/** The context of an observed call from another application. Tracing reads the request headers. */
public final class InvokeServerObservationContext extends IncomingCallContext {

    private final String callerAppId;

    InvokeServerObservationContext(InvokeRequest request, String callerAppId) {
        super(request);
        this.callerAppId = callerAppId;
        if (!callerAppId.isEmpty()) {
            setRemoteServiceName(callerAppId);
        }
    }

    /** The caller's app id; empty if it is unknown. */
    public String callerAppId() {
        return callerAppId;
    }
}
