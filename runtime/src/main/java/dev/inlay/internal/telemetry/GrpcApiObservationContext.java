package dev.inlay.internal.telemetry;

import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.MessageHeaders;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import org.jspecify.annotations.Nullable;

/** The context of an observed call of the gRPC API. Tracing reads the metadata. */
public final class GrpcApiObservationContext extends ReceiverContext<MessageHeaders> {

    private final String method;
    private @Nullable GrpcOutcome outcome;

    /** Has the span kind that Dapr uses: for the application, the API call is part of its own outgoing call. */
    GrpcApiObservationContext(String method, MessageHeaders metadata) {
        super(MessageHeaders::first, Kind.CLIENT);
        this.method = method;
        setCarrier(metadata);
    }

    /** The full name of the method, with a leading slash. */
    public String method() {
        return method;
    }

    /** The outcome of the call; null until it has ended, or if it was cancelled. */
    public @Nullable GrpcOutcome outcome() {
        return outcome;
    }

    void setOutcome(GrpcOutcome outcome) {
        this.outcome = outcome;
    }
}
