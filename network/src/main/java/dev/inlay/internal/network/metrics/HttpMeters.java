package dev.inlay.internal.network.metrics;

import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageFilter;
import dev.inlay.time.TimeSource;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The metrics of requests to the HTTP API and to the application. Thread-safe. */
final class HttpMeters {

    private static final String NO_STATUS = "";

    private final Meters.Count serverRequests;
    private final Meters.Count serverResponses;
    private final Meters.Distribution serverLatency;
    private final Meters.Distribution serverRequestBytes;
    private final Meters.Distribution serverResponseBytes;
    private final Meters.Count clientCompleted;
    private final Meters.Distribution clientLatency;
    private final Meters.Distribution clientSentBytes;
    private final Meters.Distribution clientReceivedBytes;
    private final PathLabels serverPaths;
    private final PathLabels clientPaths;
    private final MetricSettings settings;
    private final TimeSource time;

    HttpMeters(Meters meters, MetricSettings settings, TimeSource time) {
        String[] call = {"method", "path", "status"};
        this.serverRequests = meters.counter("dapr_http_server_request_count", "Requests to the HTTP API.", call);
        this.serverResponses = meters.counter("dapr_http_server_response_count", "Answers of the HTTP API.", call);
        this.serverLatency = meters.latency(
                "dapr_http_server_latency", "Time that the HTTP API takes for a request, in milliseconds.", call);
        this.serverRequestBytes = meters.size(
                "dapr_http_server_request_bytes", "Length that requests to the HTTP API announce, in bytes.");
        this.serverResponseBytes = meters.size(
                "dapr_http_server_response_bytes", "Length of the bodies that the HTTP API answers with, in bytes.");
        this.clientCompleted = meters.counter(
                "dapr_http_client_completed_count", "Requests to the application that are answered.", call);
        this.clientLatency = meters.latency(
                "dapr_http_client_roundtrip_latency",
                "Time that the application takes for a request, in milliseconds.",
                call);
        this.clientSentBytes = meters.size(
                "dapr_http_client_sent_bytes", "Length of the bodies sent to the application, in bytes.", call);
        this.clientReceivedBytes = meters.size(
                "dapr_http_client_received_bytes", "Length of the bodies that the application answers with, in bytes.");
        this.serverPaths = new PathLabels(settings);
        this.clientPaths = new PathLabels(settings);
        this.settings = settings;
        this.time = time;
    }

    /** Measures requests to the HTTP API. */
    MessageFilter server() {
        return (request, next) -> measure(request, next, this::recordServer);
    }

    /** Measures requests to the application. */
    MessageFilter client() {
        return (request, next) -> measure(request, next, this::recordClient);
    }

    private void recordServer(InvokeRequest request, String status, long received, double millis) {
        String verb = verb(request);
        String path = serverPaths.of("/" + request.method());
        serverRequests.increment(verb, path, status);
        if (settings.increasedCardinality()) {
            serverResponses.increment(verb, path, status);
        }
        serverLatency.record(millis, verb, path, status);
        serverRequestBytes.record(Math.max(0, request.body().length()));
        serverResponseBytes.record(received);
    }

    private void recordClient(InvokeRequest request, String status, long received, double millis) {
        String verb = verb(request);
        String path = clientPaths.of("/" + request.method());
        clientCompleted.increment(verb, path, status);
        clientLatency.record(millis, verb, path, status);
        clientSentBytes.record(Math.max(0, request.body().length()), verb, path, NO_STATUS);
        clientReceivedBytes.record(received);
    }

    private String verb(InvokeRequest request) {
        return settings.excludeVerbs() ? "" : request.verb();
    }

    /** Records the measurement of one request. */
    @FunctionalInterface
    private interface Recorder {
        void record(InvokeRequest request, String status, long received, double millis);
    }

    private Mono<InvokeResponse> measure(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next, Recorder recorder) {
        return Mono.defer(() -> {
            long start = time.nanoTime();
            return next.apply(request)
                    .map(response -> measureBody(
                            response,
                            received -> recorder.record(
                                    request,
                                    Integer.toString(response.status()),
                                    received,
                                    Meters.millisSince(start, time))))
                    .doOnError(error -> recorder.record(request, NO_STATUS, 0, Meters.millisSince(start, time)));
        });
    }

    /** Calls {@code onEnd} with the size of the response body when it has ended. */
    private static InvokeResponse measureBody(InvokeResponse response, LongConsumer onEnd) {
        MessageBody body = response.body();
        byte[] bytes = body.bufferedBytes();
        if (bytes != null) {
            onEnd.accept(bytes.length);
            return response;
        }
        AtomicLong received = new AtomicLong();
        Flux<ByteBuffer> counted = body.stream()
                .doOnNext(buffer -> received.addAndGet(buffer.remaining()))
                .doFinally(signal -> onEnd.accept(received.get()));
        MessageBody counting =
                body.length() < 0 ? MessageBody.stream(counted) : MessageBody.stream(counted, body.length());
        return new InvokeResponse(response.status(), response.headers(), counting);
    }
}
