package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import org.jspecify.annotations.Nullable;

/** The context of an observed call, as seen by the callee. Tracing reads the request headers. */
abstract class IncomingCallContext extends ReceiverContext<MessageHeaders> {

    private final InvokeRequest request;
    private @Nullable InvokeResponse response;

    IncomingCallContext(InvokeRequest request) {
        super(MessageHeaders::first, Kind.SERVER);
        this.request = request;
        setCarrier(request.headers());
    }

    public InvokeRequest request() {
        return request;
    }

    /** The response; null if there is none yet, or at all. */
    public @Nullable InvokeResponse response() {
        return response;
    }

    void setResponse(@Nullable InvokeResponse response) {
        this.response = response;
    }
}
