package dev.inlay.controlplane.dashboard.trace;

import dev.inlay.controlplane.process.RequestBody;
import dev.inlay.dashboard.internal.trace.Span;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.memory.Reservation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;

/**
 * Receives spans from applications as Zipkin does, {@code POST /api/v2/spans} with JSON, and as collectors of OpenTelemetry
 * do, {@code POST /v1/traces} with protobuf or JSON. Both compressed or not.
 *
 * <p>Requests of web pages are rejected, because any page in a developer's browser could send them.
 */
public final class SpanReceiver {

    /** Reporters send half a megabyte by default. As objects, spans take several times the memory. */
    private static final int MAX_CONTENT = 4 << 20;

    private static final int OK = 200;
    private static final int ACCEPTED = 202;
    private static final int INVALID = 400;
    private static final int FORBIDDEN = 403;
    private static final int TOO_MANY_REQUESTS = 429;

    /** Reads the spans of a request. */
    private interface Format {
        List<Span> read(byte[] content) throws IOException;
    }

    private final TraceStore traces;
    private final Function<InetSocketAddress, String> namespaceOf;
    private final ZipkinSpans zipkin = new ZipkinSpans();

    /** @param namespaceOf the namespace of the application at an address; empty if there are none */
    public SpanReceiver(TraceStore traces, Function<InetSocketAddress, String> namespaceOf) {
        this.traces = traces;
        this.namespaceOf = namespaceOf;
    }

    /** Adds the route to a server. */
    public void addTo(HttpServerRoutes routes) {
        routes.post("/api/v2/spans", (request, response) -> receive(request, response, ACCEPTED, zipkin::read));
        routes.post("/v1/traces", (request, response) -> {
            boolean isJson = request.requestHeaders().get("Content-Type", "").startsWith("application/json");
            return receive(request, response, OK, content -> OtlpSpans.read(content, isJson));
        });
    }

    private Publisher<Void> receive(HttpServerRequest request, HttpServerResponse response, int success, Format spans) {
        if (request.requestHeaders().contains("Origin")) {
            return answer(response, FORBIDDEN, "web pages may not send spans");
        }
        InetSocketAddress sender = Objects.requireNonNull(request.remoteAddress(), "TCP always has an address");
        boolean isCompressed = "gzip".equalsIgnoreCase(request.requestHeaders().get("Content-Encoding"));
        Reservation memory = MemoryBudget.PROCESS.reservation();
        try {
            // The buffer of a body grows to twice its size.
            memory.add(2L * expectedSize(request));
        } catch (MemoryLimitException e) {
            return answer(response, TOO_MANY_REQUESTS, String.valueOf(e.getMessage()));
        }
        return RequestBody.read(request, MAX_CONTENT)
                .publishOn(Schedulers.boundedElastic())
                .flatMap(body -> {
                    try {
                        add(body, isCompressed, spans, namespaceOf.apply(sender));
                        return answer(response, success, "");
                    } catch (IOException e) {
                        return answer(response, INVALID, String.valueOf(e.getMessage()));
                    }
                })
                .doFinally(signal -> memory.release());
    }

    private static int expectedSize(HttpServerRequest request) {
        return Math.min(MAX_CONTENT, request.requestHeaders().getInt("Content-Length", MAX_CONTENT));
    }

    /** One request after the other, so that many at a time do not use up the memory. */
    private synchronized void add(byte[] body, boolean isCompressed, Format format, String namespace)
            throws IOException {
        List<Span> spans = format.read(limited(isCompressed ? extracted(body) : body));
        traces.add(
                namespace.isEmpty()
                        ? spans
                        : spans.stream().map(span -> span.in(namespace)).toList());
    }

    private static byte[] extracted(byte[] compressed) throws IOException {
        try (InputStream content = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return content.readNBytes(MAX_CONTENT + 1);
        }
    }

    private static byte[] limited(byte[] content) throws IOException {
        if (content.length > MAX_CONTENT) {
            throw new IOException("the spans are too large (expected: at most " + MAX_CONTENT + " bytes)");
        }
        return content;
    }

    private static Mono<Void> answer(HttpServerResponse response, int status, String text) {
        return response.status(status)
                .sendString(Mono.just(text), StandardCharsets.UTF_8)
                .then();
    }
}
