package dev.inlay.internal.network.invoke;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Fault;
import dev.inlay.component.ResourceSource;
import dev.inlay.component.SecretSource;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.ResourceValueResolver;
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
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import reactor.netty.resources.LoopResources;

/** An application {@code self} that calls others. Their addresses are in a map. */
final class InvokeFixture implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(20);
    static final AppIdentity SELF = new AppIdentity("self", "");

    final LoopResources loops = LoopResources.create("test", 1, true);
    final Map<String, PeerAddress> addresses = new ConcurrentHashMap<>();
    final PeerTransport transport =
            new PeerTransport(loops, PeerCredentials.plaintext(), 1 << 20, JsonCodec.standard(), TimeSource.system());
    private final Deque<Runnable> closers = new ArrayDeque<>();
    HttpEndpoints endpoints = HttpEndpoints.none();
    ResiliencyPolicies policies = ResiliencyPolicies.none();

    @Nullable AppChannel own;

    InvokeClient client() {
        NameResolution resolution = new NameResolution(KnownInstances.at(addresses), TimeSource.system(), count -> 0);
        return InvokeClients.of(
                SELF,
                new RemoteApps(SELF, new HostAddress("127.0.0.1", "here"), transport, resolution, TimeSource.system()),
                endpoints,
                () -> own,
                policies,
                Telemetry.none(),
                JsonCodec.standard(),
                1 << 20);
    }

    /** Loads endpoints from YAML. Their secrets are in this registry. */
    List<Fault> useEndpoints(ComponentRegistry registry, UnaryOperator<@Nullable String> environment, String yaml) {
        List<Resource> resources = new ArrayList<>();
        for (Object document : new Yaml().loadAll(yaml)) {
            @SuppressWarnings("unchecked")
            Map<String, Object> body = (Map<String, Object>) document;
            @SuppressWarnings("unchecked")
            Map<String, Object> metadata = (Map<String, Object>) body.getOrDefault("metadata", Map.of());
            resources.add(new Resource(
                    ResourceKind.HTTP_ENDPOINT,
                    String.valueOf(metadata.get("name")),
                    "",
                    List.of(),
                    body,
                    ResourceSource.of("endpoints.yaml")));
        }
        List<Fault> faults = new ArrayList<>();
        List<String> stores = registry.all(SecretSource.class).stream()
                .map(store -> store.context().name())
                .toList();
        List<HttpEndpointManifest> manifests = resources.stream()
                .map(resource -> HttpEndpointManifest.read(resource, stores, faults))
                .toList();
        endpoints.update(manifests, new ResourceValueResolver(SELF, registry, environment));
        return faults;
    }

    void usePolicies(String yaml) {
        Map<String, Object> body = new Yaml().load("spec:\n" + yaml.indent(2));
        policies = ConfiguredPolicies.of(
                List.of(new Resource(
                        ResourceKind.RESILIENCY, "p", "", List.of(), body, ResourceSource.of("resiliency.yaml"))),
                CircuitBreakerRegistry.ofDefaults(),
                RetryRegistry.ofDefaults(),
                TimeLimiterRegistry.ofDefaults(),
                PolicyListener.none(),
                TimeSource.system());
    }

    /** Starts another application with its internal port. It is closed with the fixture. */
    void serve(String appId, AccessControl access, @Nullable AppChannel channel) {
        PeerServer server = new PeerServer(
                new AppIdentity(appId, ""),
                new InetSocketAddress("127.0.0.1", 0),
                () -> channel,
                loops,
                PeerCredentials.plaintext(),
                1 << 20,
                access,
                Telemetry.none(),
                TimeSource.system(),
                null);
        int port = Objects.requireNonNull(server.start().block(LIMIT));
        closers.push(() -> server.stop(Duration.ofSeconds(1)).block(LIMIT));
        addresses.put(appId, new PeerAddress("127.0.0.1", port));
    }

    @Override
    public void close() {
        transport.close();
        endpoints.close().block(LIMIT);
        closers.forEach(Runnable::run);
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }
}
