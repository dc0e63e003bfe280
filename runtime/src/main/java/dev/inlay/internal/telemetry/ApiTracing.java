package dev.inlay.internal.telemetry;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageFilter;
import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Reads the trace context from the headers of an API request and returns it in the response, as Dapr does. Without a
 * tracer, the caller's trace context is forwarded unchanged. Baggage is returned, too; a malformed one is rejected.
 *
 * <p>Thread-safe.
 */
public final class ApiTracing implements MessageFilter {

    private static final String TRACE_PARENT = TraceHeaders.TRACE_PARENT;
    private static final String TRACE_STATE = "tracestate";
    private static final String BAGGAGE = "baggage";
    private static final String HEALTH = "/healthz";

    private final Telemetry telemetry;

    public ApiTracing(Telemetry telemetry) {
        this.telemetry = telemetry;
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        String error = Baggage.fault(request.headers().first(BAGGAGE));
        if (error != null) {
            return Mono.just(badRequest(error));
        }
        if (request.method().contains(HEALTH)) {
            return next.apply(request);
        }
        return telemetry.observeHttpApi(
                request, traced -> next.apply(traced).map(response -> withTraceHeaders(response, traced.headers())));
    }

    private static InvokeResponse badRequest(String text) {
        return new InvokeResponse(
                400,
                MessageHeaders.of("content-type", "text/plain; charset=utf-8"),
                MessageBody.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static InvokeResponse withTraceHeaders(InvokeResponse response, MessageHeaders request) {
        MessageHeaders.Builder headers = response.headers().toBuilder();
        if (!response.headers().contains(TRACE_PARENT)) {
            headers.set(TRACE_PARENT, TraceHeaders.traceParent(request));
        }
        copy(TRACE_STATE, request, response.headers(), headers);
        copy(BAGGAGE, request, response.headers(), headers);
        return new InvokeResponse(response.status(), headers.build(), response.body());
    }

    private static void copy(String name, MessageHeaders from, MessageHeaders existing, MessageHeaders.Builder to) {
        String value = from.first(name);
        if (value != null && !existing.contains(name)) {
            to.set(name, value);
        }
    }
}
