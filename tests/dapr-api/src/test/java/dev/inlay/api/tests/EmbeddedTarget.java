package dev.inlay.api.tests;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.block.ActorServices;
import dev.inlay.internal.block.BlockClients;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstances;
import dev.inlay.internal.block.BlockSettings;
import dev.inlay.internal.boot.BuildingBlocks;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.ResourceValueResolver;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiRules;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.job.scheduler.JobSchedulers;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.grpc.GrpcApiServer;
import dev.inlay.internal.network.app.AppChannels;
import dev.inlay.internal.network.app.AppConnection;
import dev.inlay.internal.network.peer.GrpcProxy;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.PeerServer;
import dev.inlay.internal.network.peer.PeerTransport;
import dev.inlay.internal.network.peer.RemoteActors;
import dev.inlay.internal.network.peer.RemoteApps;
import dev.inlay.internal.peer.HostAddress;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.metadata.MetadataClient;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.secret.SecretClient;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** An Inlay runtime in the process of the test, with its gRPC API and its internal port. */
final class EmbeddedTarget implements ApiTarget {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final JsonCodec JSON = JsonCodec.standard();
    private static final TimeSource TIME = TimeSource.system();

    /** Configures and starts a target. */
    static final class Setup {
        private final String appId;
        private final Path folder;
        private final Map<String, String> stores = new TreeMap<>();
        private final Map<String, PeerAddress> peers = new TreeMap<>();
        private @Nullable AppConnection application;
        private ApiOptions options = EmbeddedTarget.options(List.of("127.0.0.1"), null, null);
        private ApiRules rules = ApiRules.ALL;
        private Telemetry telemetry = Telemetry.none();

        Setup(String appId, Path folder) {
            this.appId = appId;
            this.folder = createFolder(folder);
        }

        private static Path createFolder(Path folder) {
            try {
                return Files.createDirectories(folder);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Adds the address of an application that is not registered in the name resolver of the tests. */
        Setup peer(String otherAppId, int internalPort) {
            peers.put(otherAppId, new PeerAddress("127.0.0.1", internalPort));
            return this;
        }

        /** Adds a state store, for example of the type {@code state.in-memory}. */
        Setup store(String name, String type) {
            stores.put(name, type);
            return this;
        }

        Setup application(HttpEchoApp app) {
            application = connect(app.uri().getPort(), AppOptions.Protocol.HTTP, null);
            return this;
        }

        Setup grpcApplication(GrpcEchoApp app, @Nullable String token) {
            application = connect(app.port(), AppOptions.Protocol.GRPC, token);
            return this;
        }

        private static AppConnection connect(int port, AppOptions.Protocol protocol, @Nullable String token) {
            AppOptions options = new AppOptions("app", "127.0.0.1", port, protocol, 0, token, null);
            return AppChannels.connect(options, (request, next) -> next.apply(request), 4 << 20, JSON, TIME);
        }

        Setup options(ApiOptions options) {
            this.options = options;
            return this;
        }

        Setup rules(ApiRules rules) {
            this.rules = rules;
            return this;
        }

        Setup telemetry(Telemetry telemetry) {
            this.telemetry = telemetry;
            return this;
        }

        EmbeddedTarget start() {
            return new EmbeddedTarget(this);
        }
    }

    /** Returns options with any free port. */
    static ApiOptions options(List<String> addresses, @Nullable Path sockets, @Nullable String token) {
        return new ApiOptions(addresses, 0, 0, null, "", sockets, token, "", 4 << 20, 4 << 10, false);
    }

    /** Returns options with the given port. */
    static ApiOptions optionsWithPort(int port) {
        return new ApiOptions(List.of("127.0.0.1"), 0, port, null, "", null, null, "", 4 << 20, 4 << 10, false);
    }

    final AtomicInteger shutdowns = new AtomicInteger();
    private final LoopResources loops = LoopResources.create("test", 1, 2, true);
    private final ComponentRegistry registry;
    private final PeerTransport transport;
    private final PeerServer internal;
    private final GrpcApiServer api;
    private final @Nullable AppConnection application;

    private EmbeddedTarget(Setup setup) {
        AppIdentity app = new AppIdentity(setup.appId, "");
        registry = registry(setup, app);
        registry.start().block(LIMIT);
        transport = new PeerTransport(loops, PeerCredentials.plaintext(), setup.options.maxBodySize(), JSON, TIME);
        ComponentHandle<NameResolver> names = registry.find(NameResolver.class, "names");
        NameResolver resolver = names == null ? null : names.ifReady();
        if (resolver == null) {
            throw new IllegalStateException("no name resolver");
        }
        NameResolution resolution = new NameResolution(new StaticNameResolver(setup.peers, resolver), TIME, count -> 0);
        HostAddress host = new HostAddress("127.0.0.1", "localhost");
        application = setup.application;
        AppChannel channel = application == null ? null : application.channel();
        BlockInstances blocks = BlockInstances.create(
                BlockSettings.defaults(BuildingBlocks.all("statestore")),
                new BlockContext(
                        app,
                        registry,
                        new ResourceValueResolver(app, registry, System::getenv),
                        ResiliencyPolicies.none(),
                        Telemetry.none(),
                        JSON,
                        TIME,
                        () -> channel,
                        Set.of(),
                        (request, next) -> next.apply(request),
                        BlockClients.of(new RemoteApps(app, host, transport, resolution, TIME)),
                        JobSchedulers.none(),
                        new ActorServices(
                                null,
                                Duration.ofSeconds(30),
                                null,
                                new RemoteActors(app, transport, JSON, setup.options.maxBodySize()),
                                () -> new PeerAddress(host.address(), 0),
                                new Readiness()),
                        setup.options.maxBodySize(),
                        Keyring.NONE));
        GrpcProxy proxy = new GrpcProxy(app, () -> channel, transport, resolution, ResiliencyPolicies.none(), TIME);
        internal = new PeerServer(
                app,
                new InetSocketAddress("127.0.0.1", 0),
                () -> channel,
                loops,
                PeerCredentials.plaintext(),
                setup.options.maxBodySize(),
                AccessControl.none(),
                Telemetry.none(),
                TimeSource.system(),
                proxy);
        Integer port = internal.start().block(LIMIT);
        resolver.register(app, new PeerAddress("127.0.0.1", port == null ? 0 : port))
                .block(LIMIT);
        ApiBackend backend = new ApiBackend(
                app,
                registry,
                new Clients(blocks),
                BlockClients.of(proxy),
                new TestMetadata(setup.appId),
                new Readiness(),
                setup.telemetry,
                shutdowns::incrementAndGet);
        api = GrpcApiServer.builder(backend, setup.options, loops)
                .rules(setup.rules)
                .build();
    }

    private static ComponentRegistry registry(Setup setup, AppIdentity app) {
        ComponentRegistry.Builder builder = ComponentRegistry.builder(app, TIME, JSON);
        setup.stores.forEach((name, type) -> builder.component(
                name,
                type,
                "v1",
                type.equals("state.sqlite")
                        ? Map.of(
                                "connectionString",
                                setup.folder.resolve(name + ".db").toString())
                        : Map.of(),
                "the test"));
        return builder.component(
                        "names",
                        "nameresolution.sqlite",
                        "",
                        Map.of(
                                "connectionString",
                                setup.folder.resolve("names.db").toString()),
                        "the test")
                .build();
    }

    /** Starts the gRPC API. */
    Mono<Void> open() {
        return api.start();
    }

    EmbeddedTarget opened() {
        open().block(LIMIT);
        return this;
    }

    List<SocketAddress> addresses() {
        return api.addresses();
    }

    Mono<Void> stop(Duration gracePeriod) {
        return api.stop(gracePeriod);
    }

    @Override
    public int grpcPort() {
        return ((InetSocketAddress) api.addresses().get(0)).getPort();
    }

    @Override
    public void close() {
        api.stop(Duration.ZERO).block(LIMIT);
        internal.stop(Duration.ZERO).block(LIMIT);
        transport.close();
        if (application != null) {
            application.close().block(LIMIT);
        }
        registry.close().block(LIMIT);
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }

    /** The clients of all blocks; secrets are the test's. */
    private record Clients(BlockClients others) implements BlockClients {

        @Override
        public <T> T client(Class<T> type) {
            return type == SecretClient.class ? type.cast(new FakeSecretClient()) : others.client(type);
        }
    }

    private record TestMetadata(String appId, Map<String, String> attributes) implements MetadataClient {

        TestMetadata(String appId) {
            this(appId, new ConcurrentHashMap<>());
        }

        @Override
        public RuntimeMetadata get() {
            RuntimeMetadata.LoadedComponent store =
                    new RuntimeMetadata.LoadedComponent("statestore", "state.test", "v1", List.of("ETAG", "TTL"));
            RuntimeMetadata.AppHealth health =
                    new RuntimeMetadata.AppHealth("/healthz", Duration.ofSeconds(5), Duration.ofMillis(500), 3);
            return new RuntimeMetadata(
                    appId,
                    "1.2.3",
                    List.of("HotReload"),
                    List.of(store),
                    Map.copyOf(attributes),
                    List.of(),
                    new RuntimeMetadata.AppConnection(3000, "http", "127.0.0.1", 7, health));
        }

        @Override
        public void put(String key, String value) {
            attributes.put(key, value);
        }
    }

    /** Resolves app ids with a fixed map, and all others with another resolver. */
    private record StaticNameResolver(Map<String, PeerAddress> peers, NameResolver delegate) implements NameResolver {

        @Override
        public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
            PeerAddress address = peers.get(appId);
            return address == null ? delegate.resolve(appId, namespace) : Mono.just(List.of(address));
        }

        @Override
        public Mono<Void> register(AppIdentity app, PeerAddress address) {
            return delegate.register(app, address);
        }

        @Override
        public String describe() {
            return delegate.describe();
        }
    }
}
