package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;

/** The context of an observed call of an actor that another instance has passed on. Tracing reads the request headers. */
public final class ActorServerObservationContext extends IncomingCallContext implements ActorCallContext {

    private final String actorType;
    private final String actorId;

    ActorServerObservationContext(String actorType, String actorId, InvokeRequest request) {
        super(request);
        this.actorType = actorType;
        this.actorId = actorId;
    }

    @Override
    public String actorType() {
        return actorType;
    }

    @Override
    public String actorId() {
        return actorId;
    }
}
