package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.Actor;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServer;

/**
 * Daprd, the sidecar and an application with the starter host actors of the same type at once, under either placement service.
 * Requires the environment variable {@code DAPR_BIN}, with Dapr's program {@code placement} beside it, and a built control plane.
 */
class MixedActorsTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String TYPE = "Mixed";
    private static final List<String> ACTORS =
            IntStream.range(0, 60).mapToObj(number -> "actor" + number).toList();

    @TempDir
    private Path folder;

    private final HttpClient http = HttpClient.newHttpClient();

    private enum PlacementService {
        DAPR,
        INLAY;

        Path program() {
            return this == DAPR
                    ? Path.of(System.getenv("DAPR_BIN")).resolveSibling("placement")
                    : Toolchain.placement();
        }
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    /** Says where it runs. */
    @Actor(TYPE)
    static class MixedActor {

        public String where() {
            return "embedded";
        }
    }

    @ParameterizedTest
    @EnumSource
    void allRuntimesFindEachActorInTheSamePlace(PlacementService service) throws Exception {
        Toolchain.assume(
                System.getenv("DAPR_BIN") != null,
                "skipped: set DAPR_BIN to the path of a daprd binary to test interoperability with it");
        assertThat(service.program()).isExecutable();
        try (TestRuntimes runtimes = new TestRuntimes(folder)) {
            String placement = runtimes.startPlacement(service.program());
            String flag = "--placement-host-address=" + placement;
            int daprd = runtimes.start(runtimes.daprd("daprd")
                            .appPort(host(runtimes, "daprd"))
                            .flag(flag))
                    .httpPort();
            int sidecar = runtimes.start(runtimes.sidecar("sidecar")
                            .appPort(host(runtimes, "sidecar"))
                            .flag(flag))
                    .httpPort();
            int embedded = runtimes.embedded(
                            Application.class, "embedded", "--inlay.actors.placement-address=" + placement)
                    .httpPort();
            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
                Map<String, String> places = places(daprd);
                assertThat(Set.copyOf(places.values())).containsExactlyInAnyOrder("daprd", "sidecar", "embedded");
                assertThat(places(sidecar)).isEqualTo(places);
                assertThat(places(embedded)).isEqualTo(places);
            });
        }
    }

    /** Starts an application that hosts actors for a sidecar, and returns its port. */
    private static int host(TestRuntimes runtimes, String name) {
        var server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .route(routes -> routes.get(
                                "/dapr/config",
                                (request, response) ->
                                        response.sendString(Mono.just("{\"entities\":[\"" + TYPE + "\"]}")))
                        .put("/actors/{type}/{id}/method/where", (request, response) -> request.receive()
                                .then(response.sendString(Mono.just("\"" + name + "\""))
                                        .then()))
                        .delete("/actors/{type}/{id}", (request, response) -> response.send()))
                .bindNow();
        runtimes.closeLater(() -> server.disposeNow(Duration.ofMinutes(1)));
        return server.port();
    }

    /** Where each actor runs, as this runtime finds it. */
    private Map<String, String> places(int httpPort) throws IOException, InterruptedException {
        Map<String, String> places = new TreeMap<>();
        for (String actor : ACTORS) {
            URI method =
                    URI.create("http://127.0.0.1:" + httpPort + "/v1.0/actors/" + TYPE + "/" + actor + "/method/where");
            HttpRequest request = HttpRequest.newBuilder(method)
                    .timeout(Duration.ofSeconds(10))
                    .PUT(BodyPublishers.noBody())
                    .build();
            places.put(actor, http.send(request, BodyHandlers.ofString()).body().replace("\"", ""));
        }
        return places;
    }
}
