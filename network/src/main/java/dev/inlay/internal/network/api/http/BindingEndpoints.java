package dev.inlay.internal.network.api.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.binding.BindingCallException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.error.CommonError;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.binding.RawBindingClient;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiCall;
import dev.inlay.internal.endpoint.ErrorResponses;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.RequestBodies;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.internal.endpoint.StateItem;
import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** The route for output bindings. */
final class BindingEndpoints implements HttpBlock {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    private final ApiBackend backend;

    BindingEndpoints(ApiBackend backend) {
        this.backend = backend;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("InvokeBinding", "POST PUT", "v1.0/bindings/{name}", this::invoke));
    }

    private Mono<InvokeResponse> invoke(ApiCall call) {
        return RequestBodies.bytes(call.request(), CommonError.MALFORMED_REQUEST)
                .map(body -> RequestBodies.parse(
                        body,
                        CommonError.MALFORMED_REQUEST,
                        json -> read(json, body, call.request().headers())))
                .flatMap(request -> DataOrigin.HTTP.mark(
                        backend.client(RawBindingClient.class).invoke(call.parameter("name"), request)))
                .map(response -> withMetadata(Responses.json(200, response.data()), response.metadata()))
                .defaultIfEmpty(Responses.NO_CONTENT)
                .onErrorResume(
                        BindingCallException.class,
                        error -> Mono.just(withMetadata(
                                new ErrorResponses(backend.app(), backend.telemetry()).of((Throwable) error),
                                error.metadata())));
    }

    /** As in Dapr, names are case-insensitive, and the binding gets the data as JSON: {@code null} if there are none. */
    private static BindingRequest read(JsonParser json, byte[] body, MessageHeaders headers) throws IOException {
        String operation = "";
        byte[] data = NULL;
        Map<String, String> metadata = new HashMap<>();
        if (RequestBodies.enter(json, "the body", JsonToken.START_OBJECT)) {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                json.nextToken();
                switch (name.toLowerCase(Locale.ROOT)) {
                    case "operation" ->
                        operation = Objects.requireNonNullElse(RequestBodies.string(json, name), operation);
                    case "metadata" -> metadata.putAll(RequestBodies.strings(json, name));
                    case "data" -> data = StateItem.readValue(body, json);
                    default -> json.skipChildren();
                }
            }
        }
        addTrace(headers, metadata);
        return new BindingRequest(operation, data, metadata);
    }

    private static void addTrace(MessageHeaders headers, Map<String, String> metadata) {
        for (String name : List.of(TraceHeaders.TRACE_PARENT, "tracestate", "baggage")) {
            if (headers.contains(name)) {
                metadata.put(name, String.join(",", headers.all(name)));
            }
        }
        metadata.putIfAbsent(TraceHeaders.TRACE_PARENT, TraceHeaders.NO_TRACE);
    }

    /** An external system chooses the metadata, so those that HTTP cannot transport are left out. */
    private static InvokeResponse withMetadata(InvokeResponse response, Map<String, String> metadata) {
        MessageHeaders.Builder headers = response.headers().toBuilder();
        Map<String, String> fitting = MetadataHeaders.fitting(metadata);
        if (fitting.size() < metadata.size()) {
            headers.add("inlay-omitted-metadata", Integer.toString(metadata.size() - fitting.size()));
        }
        fitting.forEach((name, value) -> {
            String encoded = new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).strip();
            if (HttpHeaderValidationUtil.validateToken(name) < 0
                    && HttpHeaderValidationUtil.validateValidHeaderValue(encoded) < 0) {
                headers.add("metadata." + name, encoded);
            }
        });
        return new InvokeResponse(response.status(), headers.build(), response.body());
    }
}
