package dev.inlay.internal.network.api.http;

import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.endpoint.Json;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Probes the servers of the components. An addition to Dapr's API, whose {@code healthz} is also the liveness probe and so must
 * not fail during a failover.
 */
record ComponentHealthEndpoint(ComponentLookup components, TimeSource time) {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private enum Health {
        UP,
        DOWN,
        /** An optional component that failed to initialize: the application runs without it. */
        UNKNOWN
    }

    private record Result(String component, Health health) {}

    Route route() {
        return Route.of("GetComponentHealth", "GET", "v1.0-alpha1/components/health", call -> probeAll());
    }

    private Mono<InvokeResponse> probeAll() {
        return Flux.defer(() -> Flux.fromIterable(components.statuses()))
                .flatMapSequential(status -> probe(status).map(health -> new Result(status.name(), health)))
                .collectList()
                .map(ComponentHealthEndpoint::response);
    }

    private Mono<Health> probe(ComponentStatus status) {
        return status.state() == ComponentStatus.State.FAILED
                ? Mono.just(Health.UNKNOWN)
                : components
                        .ping(status.name())
                        .thenReturn(Health.UP)
                        .timeout(TIMEOUT, time.scheduler())
                        .onErrorReturn(Health.DOWN);
    }

    /** Has no error messages, because those of a client library can contain secrets. */
    private static InvokeResponse response(List<Result> results) {
        boolean isDown = results.stream().anyMatch(result -> result.health() == Health.DOWN);
        return Responses.json(isDown ? 503 : 200, Json.write(json -> {
            json.writeStartObject();
            json.writeObjectFieldStart("components");
            for (Result result : results) {
                json.writeStringField(result.component(), result.health().name());
            }
            json.writeEndObject();
            json.writeEndObject();
        }));
    }
}
