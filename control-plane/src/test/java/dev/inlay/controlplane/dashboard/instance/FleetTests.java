package dev.inlay.controlplane.dashboard.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.instance.InstanceState.Health;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.time.TimeSource;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;
import reactor.test.StepVerifier;

/** One application that answers, and others beside it that do not as they should. */
class FleetTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final RuntimeApi api =
            new RuntimeApi(new HttpTransport(LoopResources.create("test"), TimeSource.system(), ""));
    private final DisposableServer server =
            HttpServer.create().host("127.0.0.1").port(0).handle(this::answer).bindNow();

    @AfterEach
    void stop() {
        server.disposeNow(Duration.ofMinutes(1));
    }

    private Mono<Void> answer(HttpServerRequest request, HttpServerResponse response) {
        requests.add(request.fullPath());
        return response.status(204).send();
    }

    private static Instance instance(String appId, String name, int httpPort) {
        return new Instance("", appId, name, Instant.EPOCH, "127.0.0.1", 0, httpPort, httpPort, null);
    }

    private List<Health> healthBeside(int otherPort) {
        List<Instance> instances = List.of(instance("good", "1", server.port()), instance("other", "2", otherPort));
        Fleet fleet = new Fleet(() -> instances, api, TimeSource.system());
        fleet.refresh().block(LIMIT);
        return fleet.states(namespace -> true).stream()
                .map(InstanceState::health)
                .toList();
    }

    @Test
    void anAnswerWithoutEndDoesNotHoldUpTheOthers() {
        DisposableServer endless = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> response.send(
                        Flux.interval(Duration.ofMillis(100))
                                .onBackpressureDrop()
                                .map(number -> Unpooled.copiedBuffer("more", StandardCharsets.UTF_8)),
                        eachAtOnce -> true))
                .bindNow();
        try {
            assertThat(healthBeside(endless.port())).containsExactly(Health.READY, Health.SILENT);
        } finally {
            endless.disposeNow(Duration.ofMinutes(1));
        }
    }

    @Test
    void whoDoesNotAnswerIsAskedOnlyOnce() {
        DisposableServer hanging = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> {
                    requests.add("hanging");
                    return Mono.never();
                })
                .bindNow();
        try {
            assertThat(healthBeside(hanging.port())).containsExactly(Health.READY, Health.SILENT);
            assertThat(requests).containsOnlyOnce("hanging");
            StepVerifier.create(api.metadata(instance("other", "2", hanging.port())))
                    .expectErrorMessage("Nothing has answered on port " + hanging.port() + " within 2 s.")
                    .verify(LIMIT);
        } finally {
            hanging.disposeNow(Duration.ofMinutes(1));
        }
    }

    @Test
    void aPortThatIsNotOpenYetDiffersFromOneThatIsSilent() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (Socket notListening = new Socket();
                ServerSocket silent = new ServerSocket(0, 1, loopback)) {
            notListening.bind(new InetSocketAddress(loopback, 0));
            List<Instance> instances = List.of(
                    instance("good", "1", server.port()),
                    instance("slow", "2", notListening.getLocalPort()),
                    instance("stuck", "3", silent.getLocalPort()));
            Fleet fleet = new Fleet(() -> instances, api, TimeSource.system());

            // A cold client can use up the timeout before it connects.
            api.isReady(instances.get(0)).retry().block(LIMIT);
            fleet.refresh().block(LIMIT);

            assertThat(fleet.states(namespace -> true))
                    .extracting(InstanceState::hasOpenedPort)
                    .containsExactly(true, false, true);
        }
    }

    /** Users can set the port of the API to anything. */
    @Test
    void anInvalidPortIsAsGoodAsNone() {
        assertThat(healthBeside(99_999)).containsExactly(Health.READY, Health.SILENT);
        assertThat(healthBeside(-1)).containsExactly(Health.READY, Health.SILENT);
    }
}
