package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import org.jspecify.annotations.Nullable;

/** The context of an observed call, as seen by the caller. Tracing writes its headers into the request. */
abstract class OutgoingCallContext extends SenderContext<TraceHeaders> {

    private final InvokeRequest request;
    private final TraceHeaders traceHeaders;
    private @Nullable InvokeResponse response;

    /**
     * Creates the context.
     *
     * @param callee the name of what is called
     * @param continuesObservation whether the caller itself is observed. If it is not and the request already has a
     *     trace context, that one is forwarded unchanged
     */
    OutgoingCallContext(InvokeRequest request, String callee, boolean continuesObservation) {
        super(
                (headers, name, value) -> {
                    if (headers != null) {
                        headers.set(name, value);
                    }
                },
                Kind.CLIENT);
        this.request = request;
        boolean keepsTraceContext = !continuesObservation && request.headers().contains(TraceHeaders.TRACE_PARENT);
        this.traceHeaders = new TraceHeaders(request.headers(), keepsTraceContext);
        setCarrier(traceHeaders);
        setRemoteServiceName(callee);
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

    /** The request with the headers that tracing has written. */
    InvokeRequest outgoing() {
        MessageHeaders headers = traceHeaders.headers();
        return headers == request.headers() ? request : request.withHeaders(headers);
    }
}
