package dev.inlay.spring.payload;

import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.ApiServers;
import dev.inlay.internal.network.app.AppChannels;
import dev.inlay.internal.network.app.AppConnection;
import dev.inlay.spring.apps.ApplicationLauncher;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.util.FileSystemUtils;
import reactor.netty.DisposableServer;

/** A Spring application that serves the APIs, and two applications with sidecars, on one broker. */
final class Deployment {

    static final Duration LIMIT = Duration.ofSeconds(30);

    final Arrivals arrivals;
    final DirectBroker broker;
    final InlayRuntime runtime;
    final URI httpApi;
    final ManagedChannel grpcApi;

    private final Path folder = Files.createTempDirectory("payloads");
    private final Deque<Runnable> stops = new ArrayDeque<>();

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Arrivals.class, DirectBroker.class, Listeners.class})
    static class Application {}

    Deployment() throws IOException {
        ApplicationLauncher launcher = new ApplicationLauncher(folder);
        stops.push(launcher::close);
        ConfigurableApplicationContext context = launcher.start(
                Application.class,
                "shop",
                WebApplicationType.REACTIVE,
                "--inlay.state.path=" + launcher.stateFile("shop"),
                "--inlay.components.pubsub.type=pubsub.direct",
                "--inlay.api.enabled=true",
                "--inlay.api.http-port=0",
                "--inlay.api.grpc-port=0",
                "--inlay.api.metrics-port=0",
                "--inlay.internal-grpc-port=0");
        arrivals = context.getBean(Arrivals.class);
        broker = context.getBean(DirectBroker.class);
        runtime = context.getBean(InlayRuntime.class);
        ApiServers api = context.getBean(ApiServers.class);
        httpApi = URI.create(
                "http://127.0.0.1:" + ((InetSocketAddress) api.httpAddresses().get(0)).getPort());
        grpcApi = NettyChannelBuilder.forAddress(api.grpcAddresses().get(0))
                .usePlaintext()
                .build();
        stops.push(grpcApi::shutdownNow);
        startSubscribers();
    }

    private void startSubscribers() throws IOException {
        DisposableServer http = new HttpSubscriber(arrivals).start();
        stops.push(() -> http.disposeNow(Duration.ofMinutes(1)));
        startSidecar("http", http.port(), AppOptions.Protocol.HTTP);
        Server grpc = new GrpcSubscriber(arrivals).start();
        stops.push(grpc::shutdownNow);
        startSidecar("grpc", grpc.getPort(), AppOptions.Protocol.GRPC);
        List<String> streams = List.of("events.stream", "raw.stream");
        streams.forEach(topic -> new StreamSubscriber(arrivals).subscribe(grpcApi, topic));
        int all = Listeners.SIZE + HttpSubscriber.SIZE + GrpcSubscriber.SIZE + streams.size();
        await().pollInterval(Duration.ofMillis(10)).atMost(LIMIT).until(() -> broker.size() == all);
    }

    private void startSidecar(String appId, int port, AppOptions.Protocol protocol) throws IOException {
        Path resources = Files.createDirectory(folder.resolve(appId));
        Files.writeString(resources.resolve("pubsub.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: pubsub}
                spec: {type: pubsub.direct, version: v1}
                """);
        Path config = Files.writeString(folder.resolve(appId + ".yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: config}
                spec:
                  nameResolution: {component: sqlite, version: v1, configuration: {connectionString: '%s'}}
                """.formatted(folder.resolve("registry.db")));
        AppConnection application = AppChannels.connect(
                new AppOptions(appId, "127.0.0.1", port, protocol, 0, null, null),
                (request, next) -> next.apply(request),
                4 << 20,
                JsonCodec.standard(),
                TimeSource.system());
        InlayRuntime sidecar = new RuntimeBuilder(RuntimeOptions.of(appId)
                        .withHostAddress("127.0.0.1")
                        .withResourcesPaths(List.of(resources))
                        .withConfigPaths(List.of(config)))
                .factories(List.of(broker))
                .build();
        stops.push(() -> sidecar.stop().then(application.close()).block(LIMIT));
        sidecar.start().block(LIMIT);
        ManagedRuntime.of(sidecar).serve(application.channel()).block(LIMIT);
        ManagedRuntime.of(sidecar).startInbound(application.health()).block(LIMIT);
    }

    void stop() throws IOException {
        stops.forEach(Runnable::run);
        FileSystemUtils.deleteRecursively(folder);
    }
}
