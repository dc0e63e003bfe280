package dev.inlay.internal.endpoint;

import dev.inlay.component.ComponentStatus;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.message.InvokeResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import reactor.core.publisher.Mono;

/** The routes for the runtime itself: health, metadata and shutdown. */
public final class RuntimeEndpoints {

    private final ApiBackend backend;
    private final List<HttpBlock> blocks;

    public RuntimeEndpoints(ApiBackend backend, List<HttpBlock> blocks) {
        this.backend = backend;
        this.blocks = blocks;
    }

    /** Routes that are not available on the public port. */
    public List<Route> protectedRoutes() {
        return List.of(
                shutdown(),
                Route.of("PutMetadata", "PUT", "v1.0/metadata/{key}", this::putMetadata),
                Route.of("ListComponents", "GET", "v1.0-alpha1/components", this::components));
    }

    /** Routes that are also available on the public port. */
    public List<Route> publicRoutes() {
        return List.of(
                Route.of("Healthz", "GET", "v1.0/healthz", Route.Kind.HEALTH_CHECK, this::health),
                Route.of("HealthzOutbound", "GET", "v1.0/healthz/outbound", Route.Kind.HEALTH_CHECK, this::outbound),
                Route.of("GetMetadata", "GET", "v1.0/metadata", this::metadata));
    }

    private Route shutdown() {
        return Route.of(
                "Shutdown",
                "POST",
                "v1.0/shutdown",
                call -> Mono.fromSupplier(() -> {
                    backend.shutdown().startOrForce(call.request().headers().first(Shutdown.FORCE));
                    return Responses.NO_CONTENT;
                }));
    }

    private Mono<InvokeResponse> health(ApiCall call) {
        List<String> unready = backend.readiness().unreadyParts();
        if (!unready.isEmpty()) {
            return Mono.error(InlayException.of(CommonError.HEALTH_NOT_READY, "[" + String.join(" ", unready) + "]"));
        }
        String expected = call.query("appid");
        return expected == null || expected.equals(backend.app().appId())
                ? Mono.just(Responses.NO_CONTENT)
                : Mono.error(InlayException.of(CommonError.HEALTH_APP_ID_NOT_MATCH));
    }

    private Mono<InvokeResponse> outbound(ApiCall call) {
        return backend.readiness().isOutboundReady()
                ? Mono.just(Responses.NO_CONTENT)
                : Mono.error(InlayException.of(CommonError.OUTBOUND_HEALTH_NOT_READY));
    }

    private Mono<InvokeResponse> putMetadata(ApiCall call) {
        return RequestBodies.bytes(call.request(), CommonError.BODY_READ).map(value -> {
            backend.metadata().put(call.parameter("key"), new String(value, StandardCharsets.UTF_8));
            return Responses.NO_CONTENT;
        });
    }

    /** An addition to Dapr's API. Unlike the metadata, it has the components that cannot be used, and says why. */
    private Mono<InvokeResponse> components(ApiCall call) {
        return Mono.fromSupplier(() -> Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("components");
            for (ComponentStatus component : backend.components().statuses()) {
                json.writeStartObject();
                json.writeStringField("name", component.name());
                json.writeStringField("state", component.state().name());
                if (component.problem() != null) {
                    json.writeStringField("problem", component.problem());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        })));
    }

    private Mono<InvokeResponse> metadata(ApiCall call) {
        return Mono.fromSupplier(() -> MetadataResponse.of(backend.metadata().get(), blocks));
    }
}
