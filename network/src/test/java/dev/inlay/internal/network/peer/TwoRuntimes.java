package dev.inlay.internal.network.peer;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.network.app.GrpcServices;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.internal.resiliency.ConfiguredPolicies;
import dev.inlay.internal.resiliency.PolicyListener;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/**
 * Two runtimes with a gRPC proxy and the same policies: {@code callee} with an application, called on its internal
 * port, and {@code caller} without one, called on its API.
 */
final class TwoRuntimes implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int MAX_BODY = 4 << 20;

    final ScriptedApp app = new ScriptedApp();
    private final Map<String, Supplier<List<PeerAddress>>> instances = new ConcurrentHashMap<>();
    private final LoopResources loops = LoopResources.create("test", 1, 2, true);
    private final TimeSource time;
    private final PeerTransport transport;
    private final PeerServer callee;
    private final GrpcServer caller;
    private final ManagedChannel toCallee;
    private final ManagedChannel toCaller;
    final PeerAddress calleeAddress;

    TwoRuntimes() {
        this(TimeSource.system(), ResiliencyPolicies.none());
    }

    TwoRuntimes(TimeSource time, ResiliencyPolicies policies) {
        this.time = time;
        this.transport = new PeerTransport(loops, PeerCredentials.plaintext(), MAX_BODY, JsonCodec.standard(), time);
        AppIdentity calleeApp = new AppIdentity("callee", "");
        callee = new PeerServer(
                calleeApp,
                new InetSocketAddress("127.0.0.1", 0),
                () -> null,
                loops,
                PeerCredentials.plaintext(),
                MAX_BODY,
                AccessControl.none(),
                Telemetry.none(),
                TimeSource.system(),
                proxy(calleeApp, this::application, policies));
        caller = new GrpcServer(
                "the API",
                new InetSocketAddress("127.0.0.1", 0),
                InsecureServerCredentials.create(),
                loops,
                MAX_BODY,
                GrpcCallListener.NONE,
                TimeSource.system(),
                server -> server.fallbackHandlerRegistry(proxy(new AppIdentity("caller", ""), () -> null, policies)));
        int calleePort = Objects.requireNonNull(callee.start().block(LIMIT));
        calleeAddress = new PeerAddress("127.0.0.1", calleePort);
        resolveBy("callee", () -> List.of(calleeAddress));
        toCallee = channelTo(calleePort);
        toCaller = channelTo(
                ((InetSocketAddress) Objects.requireNonNull(caller.start().block(LIMIT))).getPort());
    }

    /** Reads the policies of a Resiliency manifest. */
    static ResiliencyPolicies policies(String spec, TimeSource time) {
        Map<String, Object> body = new Yaml().load("spec:\n" + spec.indent(2));
        Resource resource = new Resource(
                ResourceKind.RESILIENCY, "policies", "", List.of(), body, ResourceSource.of("resiliency.yaml"));
        return ConfiguredPolicies.of(
                List.of(resource),
                CircuitBreakerRegistry.ofDefaults(),
                RetryRegistry.ofDefaults(),
                TimeLimiterRegistry.ofDefaults(),
                PolicyListener.none(),
                time);
    }

    private GrpcProxy proxy(
            AppIdentity app, Supplier<? extends @Nullable AppChannel> application, ResiliencyPolicies policies) {
        return new GrpcProxy(
                app,
                application,
                transport,
                new NameResolution(KnownInstances.of(instances), time, count -> 0),
                policies,
                time);
    }

    private AppChannel application() {
        Metadata token = new Metadata();
        token.put(Metadata.Key.of("dapr-api-token", Metadata.ASCII_STRING_MARSHALLER), "app-token");
        return new GrpcOnly(new GrpcServices(
                ClientInterceptors.intercept(app.channel(), MetadataUtils.newAttachHeadersInterceptor(token))));
    }

    private record GrpcOnly(GrpcServices grpc) implements AppChannel {

        @Override
        public Mono<InvokeResponse> invoke(InvokeRequest request) {
            return Mono.error(new AssertionError("this application has services of its own only"));
        }
    }

    private static ManagedChannel channelTo(int port) {
        return NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .directExecutor()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    /** Sets the addresses that an app id resolves to. */
    void resolveBy(String appId, Supplier<List<PeerAddress>> addresses) {
        instances.put(appId, addresses);
    }

    /** A channel to the callee's runtime. */
    ManagedChannel calleeItself() {
        return toCallee;
    }

    /** A channel to the caller's runtime, which forwards calls to the callee. */
    ManagedChannel throughCaller() {
        return toCaller;
    }

    @Override
    public void close() {
        toCallee.shutdownNow();
        toCaller.shutdownNow();
        caller.stop(Duration.ZERO).block(LIMIT);
        callee.stop(Duration.ZERO).block(LIMIT);
        transport.close();
        app.close();
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }
}
