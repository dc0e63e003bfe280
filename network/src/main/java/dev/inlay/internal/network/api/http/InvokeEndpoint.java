package dev.inlay.internal.network.api.http;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.InvokeTarget;
import dev.inlay.internal.endpoint.Json;
import dev.inlay.internal.endpoint.RequestPath;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.network.api.MissingFeature;
import dev.inlay.internal.network.invoke.HttpEndpoints;
import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import reactor.core.publisher.Mono;

/** Invokes other applications. Handles all requests without a route. */
final class InvokeEndpoint implements HttpBlock {

    static final String VERSION = "v1.0";
    static final String PATH = "invoke/*";

    /** The routes of Dapr 1.19 that Inlay lacks. */
    private static final Pattern MISSING_ROUTES = Pattern.compile("v1\\.0-alpha1/(binarystore|search|vector)/");

    private final MissingFeature missing = new MissingFeature("binary stores, search or vector stores");
    private final InvokeClient invoke;
    private final HttpEndpoints endpoints;

    InvokeEndpoint(ApiBackend backend) {
        this.invoke = backend.client(InvokeClient.class);
        this.endpoints = backend.client(HttpEndpoints.class);
    }

    /** None, since this endpoint handles the requests that match no route. */
    @Override
    public List<Route> routes() {
        return List.of();
    }

    @Override
    public void writeMetadata(JsonGenerator json) throws IOException {
        Json.writeNames(json, "httpEndpoints", endpoints.names());
    }

    Mono<InvokeResponse> answer(InvokeRequest request) {
        InvokeTarget target = targetOf(request);
        refuseWebSocket(request.headers());
        InvokeRequest call = new InvokeRequest(
                target.appId(),
                request.verb(),
                target.method(),
                RequestPath.escapeNonAscii(request.query()),
                TraceHeaders.withTraceParent(withoutTarget(request.headers())),
                request.body());
        return invoke.exchange(call).onErrorMap(error -> failed(target, error));
    }

    /** The missing routes are not in the route table, because with an app id their paths belong to that application. */
    private InvokeTarget targetOf(InvokeRequest request) {
        try {
            return InvokeTarget.of(request);
        } catch (InlayException noTarget) {
            request.body().release();
            throw MISSING_ROUTES.matcher(request.method()).lookingAt() ? missing.unimplemented() : noTarget;
        }
    }

    /** Only a handshake is refused. Other upgrades, as to h2c, are offers: their clients go on without them. */
    private static void refuseWebSocket(MessageHeaders headers) {
        if (!headers.all("sec-websocket-key").isEmpty()
                && !headers.all("upgrade").isEmpty()) {
            throw InlayException.of(
                    CommonError.BAD_REQUEST,
                    "service invocation cannot pass a WebSocket (expected: a direct connection to the application,"
                            + " or a streamed response such as server-sent events)");
        }
    }

    private static MessageHeaders withoutTarget(MessageHeaders headers) {
        return headers.contains(InvokeTarget.APP_ID_HEADER)
                ? headers.toBuilder().remove(InvokeTarget.APP_ID_HEADER).build()
                : headers;
    }

    /** All failures of the call have the same error code. */
    private static InlayException failed(InvokeTarget target, Throwable error) {
        if (error instanceof MemoryLimitException refused) {
            return refused;
        } else if (error instanceof InlayException known && known.code().code().equals(InvokeError.FAILED.code())) {
            return known;
        }
        String reason = error instanceof InlayException other
                ? other.wireMessage()
                : Objects.requireNonNullElseGet(error.getMessage(), error::toString);
        return new InlayException(InvokeError.FAILED, InvokeError.FAILED.text(target.appId(), reason), error);
    }
}
