package dev.inlay.internal.telemetry;

import dev.inlay.message.MessageHeaders;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;

/** The context of an observed call to the application that a component led to. Tracing reads the headers. */
public final class InboundObservationContext extends ReceiverContext<MessageHeaders> {

    private final ComponentObservation observation;
    private final String component;
    private final String operation;

    InboundObservationContext(
            ComponentObservation observation, String component, String operation, MessageHeaders headers) {
        super(MessageHeaders::first, Kind.CONSUMER);
        this.observation = observation;
        this.component = component;
        this.operation = operation;
        setCarrier(headers);
    }

    public ComponentObservation observation() {
        return observation;
    }

    /** The component's name. */
    public String component() {
        return component;
    }

    /** What is delivered, as the topic. */
    public String operation() {
        return operation;
    }
}
