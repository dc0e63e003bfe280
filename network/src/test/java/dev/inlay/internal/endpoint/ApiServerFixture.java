package dev.inlay.internal.endpoint;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.block.BlockClients;
import dev.inlay.internal.block.TestBlocks;
import dev.inlay.internal.boot.DefaultMetadata;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.internal.network.peer.GrpcProxy;
import dev.inlay.internal.network.peer.KnownInstances;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.PeerTransport;
import dev.inlay.internal.network.peer.RemoteApps;
import dev.inlay.internal.peer.HostAddress;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.invoke.BlockingInvokeClient;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.secret.BlockingSecretClient;
import dev.inlay.secret.SecretClient;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.LoopResources;

/**
 * An HTTP API server on free ports for an application {@code app}, whose responses are scripted. No components are
 * configured.
 */
public final class ApiServerFixture implements AutoCloseable {

    public static final Duration LIMIT = Duration.ofSeconds(20);
    private static final TimeSource TIME = TimeSource.system();

    /** Long enough for immediate responses. Tests of disconnecting clients wait this long. */
    private static final Duration AFTER_INPUT = Duration.ofMillis(500);

    public final Readiness readiness = new Readiness();
    public final AtomicInteger shutdowns = new AtomicInteger();
    final LoopResources loops = LoopResources.create("api");
    public volatile Function<InvokeRequest, Mono<InvokeResponse>> application =
            request -> Mono.just(text("called " + request.pathAndQuery()));
    private @Nullable HttpApiServer server;

    public static InvokeResponse text(String text) {
        return new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The default options with free ports. */
    public static ApiOptions options() {
        return options(List.of("127.0.0.1"), null);
    }

    public static ApiOptions options(List<String> addresses, @Nullable Path folder) {
        return new ApiOptions(addresses, 0, 0, null, "", folder, null, "", 4 << 20, 4 << 10, false);
    }

    public HttpApiServer start() {
        return start(options(), builder -> builder);
    }

    public HttpApiServer start(ApiOptions options, UnaryOperator<HttpApiServer.Builder> customizer) {
        HttpApiServer made = make(options, customizer);
        made.start().block(LIMIT);
        server = made;
        return made;
    }

    public HttpApiServer make(ApiOptions options, UnaryOperator<HttpApiServer.Builder> customizer) {
        return customizer
                .apply(HttpApiServer.builder(backend(), options, loops).halfCloseTimeout(AFTER_INPUT))
                .build();
    }

    private ApiBackend backend() {
        AppIdentity app = new AppIdentity("app", "");
        return new ApiBackend(
                app,
                ComponentLookup.none(),
                new Clients(TestBlocks.withoutComponents(app, remote(app))),
                BlockClients.of(proxy(app)),
                new DefaultMetadata(
                        app,
                        "1.2.3",
                        ComponentLookup.none(),
                        () -> new DefaultMetadata.Resources(List.of(), List.of()),
                        () -> null),
                readiness,
                Telemetry.none(),
                shutdowns::incrementAndGet);
    }

    /** A proxy without target applications. */
    private GrpcProxy proxy(AppIdentity app) {
        return new GrpcProxy(app, () -> null, transport(), resolution(), ResiliencyPolicies.none(), TIME);
    }

    private RemoteApps remote(AppIdentity app) {
        return new RemoteApps(app, new HostAddress("127.0.0.1", "localhost"), transport(), resolution(), TIME);
    }

    private PeerTransport transport() {
        return new PeerTransport(loops, PeerCredentials.plaintext(), 4 << 20, JsonCodec.standard(), TIME);
    }

    private static NameResolution resolution() {
        return new NameResolution(KnownInstances.at(Map.of()), TIME, count -> 0);
    }

    public InetSocketAddress address() {
        if (server == null) {
            throw new IllegalStateException("the server has not been started");
        }
        return (InetSocketAddress) server.addresses().get(0);
    }

    /** A client for the server's first address. */
    public HttpClient client() {
        return HttpClient.create().remoteAddress(this::address);
    }

    /** The response body of a GET request. */
    public @Nullable String get(String path) {
        return client().get().uri(path).responseContent().aggregate().asString().block(LIMIT);
    }

    /** Opens a plain connection. */
    public Socket connect() throws IOException {
        Socket socket = new Socket(address().getAddress(), address().getPort());
        socket.setSoTimeout((int) LIMIT.toMillis());
        return socket;
    }

    public static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().flush();
    }

    /** Reads from a connection until the text contains {@code end}. */
    public static String readUntil(Socket socket, String end) throws IOException {
        return readUntil(socket.getInputStream(), end);
    }

    static String readUntil(InputStream input, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            int next = input.read();
            if (next < 0) {
                throw new IOException("the connection was closed after: " + text);
            }
            text.append((char) next);
        }
        return text.toString();
    }

    @Override
    public void close() {
        if (server != null) {
            server.stop(Duration.ZERO).block(LIMIT);
        }
        loops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT);
    }

    /** The clients of the building blocks. Invocations and secrets are scripted. */
    private final class Clients implements BlockClients {

        private final BlockClients others;

        Clients(BlockClients others) {
            this.others = others;
        }

        @Override
        public <T> T client(Class<T> type) {
            if (type == InvokeClient.class) {
                return type.cast(new ScriptedInvoke());
            }
            return type == SecretClient.class ? type.cast(new NoSecrets()) : others.client(type);
        }
    }

    private final class ScriptedInvoke implements InvokeClient {

        @Override
        public Mono<InvokeResponse> exchange(InvokeRequest request) {
            return application.apply(request);
        }

        @Override
        public <T> Mono<T> invoke(String verb, String appId, String path, @Nullable Object body, TypeRef<T> type) {
            throw new UnsupportedOperationException("only exchange is supported");
        }

        @Override
        public BlockingInvokeClient blocking() {
            throw new UnsupportedOperationException("the API does not use blocking clients");
        }
    }

    private static final class NoSecrets implements SecretClient {

        @Override
        public Mono<Map<String, String>> get(String store, String name, Map<String, String> metadata) {
            return Mono.just(Map.of());
        }

        @Override
        public Mono<Map<String, Map<String, String>>> getAll(String store, Map<String, String> metadata) {
            return Mono.just(Map.of());
        }

        @Override
        public BlockingSecretClient blocking() {
            throw new UnsupportedOperationException("the API does not use blocking clients");
        }
    }
}
