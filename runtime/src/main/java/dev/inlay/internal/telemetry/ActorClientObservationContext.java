package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;

/** The context of an observed call of an actor. Tracing writes its headers into the request. */
public final class ActorClientObservationContext extends OutgoingCallContext implements ActorCallContext {

    private final String actorType;
    private final String actorId;

    ActorClientObservationContext(
            String actorType, String actorId, InvokeRequest request, boolean continuesObservation) {
        super(request, actorType, continuesObservation);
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
