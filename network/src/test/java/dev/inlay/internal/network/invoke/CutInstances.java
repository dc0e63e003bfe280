package dev.inlay.internal.network.invoke;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.network.app.AppChannels;
import dev.inlay.internal.network.app.AppConnection;
import dev.inlay.internal.network.peer.GrpcProxy;
import dev.inlay.internal.network.peer.GrpcServer;
import dev.inlay.internal.network.peer.KnownInstances;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.PeerServer;
import dev.inlay.internal.network.peer.PeerTransport;
import dev.inlay.internal.network.peer.RemoteApps;
import dev.inlay.internal.peer.HostAddress;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.internal.resiliency.ConfiguredPolicies;
import dev.inlay.internal.resiliency.PolicyListener;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.yaml.snakeyaml.Yaml;
import reactor.netty.resources.LoopResources;

/**
 * A calling instance, and the applications {@code http} and {@code grpc} with an instance each. There are retry
 * policies for {@code http-policy} and {@code grpc-policy}. All connections except those of the caller can be cut.
 */
final class CutInstances implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(20);
    static final int POLICY_RETRIES = 2;

    private static final int MAX_BODY = 1 << 20;
    private static final String POLICIES = """
            spec:
              policies:
                retries: {some: {policy: constant, duration: 1s, maxRetries: %d}}
              targets:
                apps: {http-policy: {retry: some}, grpc-policy: {retry: some}}
            """.formatted(POLICY_RETRIES);

    final CountingApplications applications;
    final InvokeClient client;
    final ManagedChannel proxied;
    private final LoopResources loops = LoopResources.create("cuts", 1, 2, true);
    private final TimeSource time = TimeSource.of(new DelaySkippingScheduler());
    private final Map<String, PeerAddress> addresses = new ConcurrentHashMap<>();
    private final PeerTransport transport =
            new PeerTransport(loops, PeerCredentials.plaintext(), MAX_BODY, JsonCodec.standard(), time);
    private final NameResolution resolution = new NameResolution(KnownInstances.at(addresses), time, count -> 0);
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<String, Link> links = new HashMap<>();

    /** The connections from the caller's instance to the application's, and from there to the application. */
    private record Link(CuttingProxy toInstance, CuttingProxy toApplication) {}

    CutInstances() throws IOException {
        applications = new CountingApplications(loops);
        closers.push(applications::close);
        for (String suffix : List.of("", "-policy")) {
            serve("http" + suffix, AppOptions.Protocol.HTTP, applications.httpPort());
            serve("grpc" + suffix, AppOptions.Protocol.GRPC, applications.grpcPort());
        }
        ResiliencyPolicies policies = policies();
        AppIdentity caller = new AppIdentity("caller", "");
        client = InvokeClients.of(
                caller,
                new RemoteApps(caller, new HostAddress("127.0.0.1", "here"), transport, resolution, time),
                HttpEndpoints.none(),
                () -> null,
                policies,
                Telemetry.none(),
                JsonCodec.standard(),
                MAX_BODY);
        GrpcServer api = new GrpcServer(
                "the API",
                new InetSocketAddress("127.0.0.1", 0),
                InsecureServerCredentials.create(),
                loops,
                MAX_BODY,
                GrpcCallListener.NONE,
                time,
                server -> server.fallbackHandlerRegistry(
                        new GrpcProxy(caller, () -> null, transport, resolution, policies, time)));
        InetSocketAddress address =
                (InetSocketAddress) Objects.requireNonNull(api.start().block(LIMIT));
        closers.push(() -> api.stop(Duration.ZERO).block(LIMIT));
        proxied = NettyChannelBuilder.forAddress(address).usePlaintext().build();
        closers.push(proxied::shutdownNow);
    }

    private ResiliencyPolicies policies() {
        Map<String, Object> body = new Yaml().load(POLICIES);
        return ConfiguredPolicies.of(
                List.of(new Resource(
                        ResourceKind.RESILIENCY, "p", "", List.of(), body, ResourceSource.of("resiliency.yaml"))),
                CircuitBreakerRegistry.ofDefaults(),
                RetryRegistry.ofDefaults(),
                TimeLimiterRegistry.ofDefaults(),
                PolicyListener.none(),
                time);
    }

    private void serve(String appId, AppOptions.Protocol protocol, int applicationPort) throws IOException {
        CuttingProxy toApplication = new CuttingProxy(applicationPort);
        closers.push(toApplication::close);
        AppConnection application = AppChannels.connect(
                new AppOptions(appId, "127.0.0.1", toApplication.port(), protocol, 0, null, null),
                (request, next) -> next.apply(request),
                MAX_BODY,
                JsonCodec.standard(),
                time);
        closers.push(() -> application.close().block(LIMIT));
        AppIdentity identity = new AppIdentity(appId, "");
        PeerServer server = new PeerServer(
                identity,
                new InetSocketAddress("127.0.0.1", 0),
                application::channel,
                loops,
                PeerCredentials.plaintext(),
                MAX_BODY,
                AccessControl.none(),
                Telemetry.none(),
                time,
                new GrpcProxy(identity, application::channel, transport, resolution, policies(), time));
        int port = Objects.requireNonNull(server.start().block(LIMIT));
        closers.push(() -> server.stop(Duration.ZERO).block(LIMIT));
        CuttingProxy toInstance = new CuttingProxy(port);
        closers.push(toInstance::close);
        addresses.put(appId, new PeerAddress("127.0.0.1", toInstance.port()));
        links.put(appId, new Link(toInstance, toApplication));
    }

    /** The connections to an application, or those to its instance. */
    CuttingProxy connections(String appId, boolean toApplication) {
        Link link = Objects.requireNonNull(links.get(appId));
        return toApplication ? link.toApplication() : link.toInstance();
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
        transport.close();
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }
}
