package dev.inlay.controlplane.process;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;
import reactor.netty.resources.LoopResources;

/**
 * Serves {@code GET /healthz}: 200 if the process is ready, else 503, without a body. Roles can add what they publish
 * about their state.
 */
public final class HealthzServer extends PlainHttpServer {

    /**
     * A resource that a role adds.
     *
     * @param path such as {@code /placement/state}
     * @param json the content; if it fails, the response is 500 with the message of the error
     */
    public record Resource(String path, Mono<String> json) {}

    private static final int OK = 200;
    private static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;

    public HealthzServer(
            InetSocketAddress listen, ProcessReadiness readiness, List<Resource> resources, LoopResources loops) {
        super(
                "dapr.healthz",
                "/healthz",
                listen,
                ProcessPhases.OBSERVABILITY,
                routes -> addRoutes(routes, readiness, resources),
                loops);
    }

    private static void addRoutes(HttpServerRoutes routes, ProcessReadiness readiness, List<Resource> resources) {
        routes.get(
                "/healthz",
                (request, response) -> response.status(readiness.isReady() ? OK : UNAVAILABLE)
                        .header("Content-Length", "0")
                        .send());
        resources.forEach(
                resource -> routes.get(resource.path(), (request, response) -> send(resource.json(), response)));
    }

    private static Mono<Void> send(Mono<String> json, HttpServerResponse response) {
        return json.flatMap(content -> response.header("Content-Type", "application/json")
                        .sendString(Mono.just(content), StandardCharsets.UTF_8)
                        .then())
                .onErrorResume(error -> response.status(FAILED)
                        .sendString(Mono.just(String.valueOf(error.getMessage())), StandardCharsets.UTF_8)
                        .then());
    }
}
