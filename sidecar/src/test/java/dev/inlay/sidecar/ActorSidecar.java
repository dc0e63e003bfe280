package dev.inlay.sidecar;

import static org.awaitility.Awaitility.await;

import dev.inlay.peer.PeerAddress;
import dev.inlay.testkit.process.FreePorts;
import io.dapr.v1.DaprGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionProvider;

/** A sidecar, and an application on a real HTTP port that hosts actors and receives jobs. */
final class ActorSidecar implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(60);

    final BlockingQueue<Request> received = new LinkedBlockingQueue<>();
    final PeerAddress internal = new PeerAddress("127.0.0.1", FreePorts.find());
    final DaprGrpc.DaprBlockingStub grpc;

    /** What the application does before it responds. */
    volatile Function<Request, Mono<?>> work = request -> Mono.empty();

    private final DisposableServer application;
    private final SidecarRun sidecar;
    private final ManagedChannel channel;
    private final HttpClient client;

    /** @param uri as in the request line */
    record Request(String uri, HttpHeaders headers) {}

    /** @param configuration the response to {@code /dapr/config} */
    ActorSidecar(Path resources, String configuration) throws IOException {
        Files.writeString(resources.resolve("statestore.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: statestore}
                spec:
                  type: state.in-memory
                  version: v1
                  metadata: [{name: actorStateStore, value: "true"}]
                """);
        application = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((in, out) -> {
                    if (in.method().equals(HttpMethod.GET) || in.method().equals(HttpMethod.DELETE)) {
                        return out.sendString(Mono.just(in.uri().equals("/dapr/config") ? configuration : "[]"));
                    }
                    Request request = new Request(in.uri(), in.requestHeaders());
                    Mono<?> task = work.apply(request);
                    received.add(request);
                    return in.receive().then(task.then());
                })
                .bindNow();
        sidecar = TestRuns.create(
                resources,
                request -> {},
                "--app-port=" + application.port(),
                "--dapr-internal-grpc-listen-address=127.0.0.1",
                "--dapr-internal-grpc-port=" + internal.port(),
                "--placement-host-address=local",
                "--scheduler-host-address=local");
        sidecar.start().block(LIMIT);
        channel = NettyChannelBuilder.forAddress(sidecar.grpcAddresses().get(0))
                .usePlaintext()
                .build();
        grpc = DaprGrpc.newBlockingStub(channel);
        client = HttpClient.create(ConnectionProvider.newConnection())
                .host("127.0.0.1")
                .port(((InetSocketAddress) sidecar.httpAddresses().get(0)).getPort());
        await().pollInterval(Duration.ofMillis(10)).atMost(LIMIT).until(() -> http("GET", "/v1.0/metadata", "")
                .contains("activeActors"));
    }

    /** The status and the body of the response. */
    Mono<String> send(String verb, String path, String body, Map<String, String> headers) {
        return client.headers(all -> headers.forEach(all::set))
                .request(HttpMethod.valueOf(verb))
                .uri(path)
                .send(ByteBufFlux.fromString(Mono.just(body)))
                .responseSingle((response, content) -> content.asString()
                        .defaultIfEmpty("")
                        .map(text -> response.status().code() + " " + text));
    }

    String http(String verb, String path, String body) {
        return Objects.requireNonNull(send(verb, path, body, Map.of()).block(LIMIT));
    }

    /** The next request that has reached the application. */
    Request next() throws InterruptedException {
        return Objects.requireNonNull(received.poll(LIMIT.toSeconds(), TimeUnit.SECONDS), "no request has arrived");
    }

    @Override
    public void close() {
        channel.shutdownNow();
        sidecar.stop().block(LIMIT);
        application.disposeNow(Duration.ofMinutes(1));
    }
}
