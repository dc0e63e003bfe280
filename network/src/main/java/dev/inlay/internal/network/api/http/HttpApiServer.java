package dev.inlay.internal.network.api.http;

import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiRules;
import dev.inlay.internal.endpoint.CallLogging;
import dev.inlay.internal.endpoint.ErrorResponses;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.Route;
import dev.inlay.internal.endpoint.Router;
import dev.inlay.internal.endpoint.RuntimeEndpoints;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.ApiServer;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageFilter;
import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/**
 * The HTTP API, over HTTP/1.1 and HTTP/2 without TLS. A request passes, in this order: normalization of its path, the
 * size limit, outer filters (tracing, metrics), CORS, the API token, the middleware of the Configuration, logging, its
 * route.
 *
 * <p>A second, public port serves only health and metadata, without token and middleware. The ingress addresses serve
 * these and the methods of this application, with token and middleware. They have sockets of their own: the address of
 * a caller proves nothing, since the proxy of a service mesh connects from a loopback address.
 */
public final class HttpApiServer implements ApiServer {

    private static final Logger LOG = LoggerFactory.getLogger(HttpApiServer.class);

    /** Dapr's timeout for request headers. */
    private static final Duration HEADER_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration HALF_CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private static final Set<String> ALL_ADDRESSES = Set.of("", "0.0.0.0", "::", "[::]");
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "::1", "[::1]", "localhost");

    private final ApiOptions options;
    private final String appId;
    private final TimeSource time;
    private final HttpServerSockets apiSockets;
    private final HttpServerSockets publicSockets;
    private final ApiHandler ingressHandler;
    private final HttpServerSockets ingressSockets;
    private final ActiveRequests inFlight = new ActiveRequests();

    private HttpApiServer(Builder builder) {
        this.options = builder.options;
        this.appId = builder.backend.app().appId();
        this.time = builder.time;
        ErrorResponses errors = new ErrorResponses(builder.backend.app(), builder.backend.telemetry());
        HttpServerSockets.Settings settings = new HttpServerSockets.Settings(
                options.readBufferSize(),
                options.maxBodySize(),
                builder.http2,
                builder.headerTimeout,
                builder.halfCloseTimeout);
        this.apiSockets = new HttpServerSockets(settings, builder.loops, time.scheduler(), apiHandler(builder, errors));
        this.publicSockets =
                new HttpServerSockets(settings, builder.loops, time.scheduler(), publicHandler(builder, errors));
        this.ingressHandler = ingressHandler(builder, errors);
        this.ingressSockets = new HttpServerSockets(settings, builder.loops, time.scheduler(), ingressHandler);
    }

    /** Creates a builder. */
    public static Builder builder(ApiBackend backend, ApiOptions options, LoopResources loops) {
        return new Builder(backend, options, loops);
    }

    private ApiHandler apiHandler(Builder builder, ErrorResponses errors) {
        List<Route> routes = new ArrayList<>();
        List<HttpBlock> blocks = HttpBlocks.of(builder.backend);
        RuntimeEndpoints runtime = new RuntimeEndpoints(builder.backend, blocks);
        routes.addAll(runtime.publicRoutes());
        routes.addAll(runtime.protectedRoutes());
        routes.add(new ComponentHealthEndpoint(builder.backend.components(), builder.time).route());
        routes.addAll(HttpBlocks.routes(builder.backend.app(), blocks));
        return handler(builder, errors, routes, new InvokeEndpoint(builder.backend)::answer, false);
    }

    private ApiHandler ingressHandler(Builder builder, ErrorResponses errors) {
        return handler(builder, errors, publicRoutes(builder), new OwnMethods(builder.backend), true);
    }

    private ApiHandler handler(
            Builder builder,
            ErrorResponses errors,
            List<Route> routes,
            Function<InvokeRequest, Mono<InvokeResponse>> invoke,
            boolean anyHost) {
        List<MessageFilter> filters = new ArrayList<>(builder.filters);
        Origins origins = Origins.of(options.allowedOrigins());
        if (!origins.isEmpty()) {
            filters.add(new CorsFilter(origins));
        }
        String token = Objects.requireNonNullElse(options.apiToken(), "");
        if (!token.isEmpty()) {
            filters.add(new ApiTokenFilter(token));
        }
        // If a token is required, pages cannot call the API without permission by CORS.
        // Whoever opens a sidecar to the network may put a proxy with a public name in front of it.
        boolean isOpen = !origins.checksEveryHost() && !LOOPBACK.containsAll(options.listenAddresses());
        CrossOriginGuard guard = token.isEmpty() ? new CrossOriginGuard(origins, anyHost || isOpen) : null;
        CallLogging logging = options.logCalls() ? builder.logging.withEnabled() : builder.logging;
        List<Route> offered =
                routes.stream().filter(route -> isOffered(route, builder.rules)).toList();
        boolean mayInvoke = builder.rules.allows(ApiRules.Protocol.HTTP, InvokeEndpoint.VERSION, InvokeEndpoint.PATH);
        Router router = new Router(offered, mayInvoke ? invoke : null, errors, logging, time);
        return new ApiHandler(exchange(), guard, filters, builder.pipeline, router, errors, inFlight);
    }

    private static boolean isOffered(Route route, ApiRules rules) {
        return route.kind() == Route.Kind.HEALTH_CHECK
                || rules.allows(ApiRules.Protocol.HTTP, route.version(), route.path());
    }

    private static List<Route> publicRoutes(Builder builder) {
        return new RuntimeEndpoints(builder.backend, HttpBlocks.of(builder.backend)).publicRoutes();
    }

    private ApiHandler publicHandler(Builder builder, ErrorResponses errors) {
        Router router = new Router(publicRoutes(builder), null, errors, CallLogging.OFF, time);
        return new ApiHandler(exchange(), null, builder.filters, List::of, router, errors, inFlight);
    }

    private NettyMessageConverter exchange() {
        return new NettyMessageConverter(appId, options.maxBodySize());
    }

    @Override
    public Mono<Void> start() {
        return Mono.defer(() -> bindApi().then(bindPublicPort()).then(Mono.defer(this::bindIngress)))
                .doOnSuccess(done -> LOG.info("Maximum size of request bodies: {} bytes", options.maxBodySize()))
                .onErrorResume(error -> closeAll().then(Mono.error(error)));
    }

    private Mono<Void> bindApi() {
        Path folder = options.unixDomainSocketFolder();
        if (folder != null) {
            Path socket = folder.resolve("dapr-" + appId + "-http.socket");
            return apiSockets
                    .bind(socket)
                    .doOnSuccess(address -> LOG.info("HTTP API on Unix socket {}", socket))
                    .then();
        }
        // If any free port may be used, the first address determines it.
        return Flux.fromIterable(options.listenAddresses())
                .concatMap(host -> Mono.defer(() -> apiSockets.bind(host, port()))
                        .doOnSuccess(address -> LOG.info("HTTP API on {}", address)))
                .then();
    }

    private int port() {
        return apiSockets.addresses().stream()
                .filter(InetSocketAddress.class::isInstance)
                .map(address -> ((InetSocketAddress) address).getPort())
                .findFirst()
                .orElse(options.httpPort());
    }

    private Mono<Void> bindIngress() {
        List<String> hosts = options.ingressAddresses();
        boolean isOpen = options.unixDomainSocketFolder() == null
                && options.listenAddresses().stream().anyMatch(ALL_ADDRESSES::contains);
        if (isOpen && !hosts.isEmpty()) {
            return Mono.error(new IllegalArgumentException("the whole API listens on " + options.listenAddresses()
                    + ", which includes the ingress addresses " + hosts
                    + " (expected: loopback listen addresses, or no ingress addresses)"));
        }
        return Flux.fromIterable(hosts)
                .concatMap(host -> ingressSockets.bind(host, port()))
                .doOnNext(address -> LOG.info("Methods of {}, health and metadata on {}", appId, address))
                .then();
    }

    /** Accepts no new connections on the ingress addresses, and closes the existing ones after their next response. */
    public Mono<Void> drainIngress() {
        return ingressSockets.unbind().doFirst(ingressHandler::disableKeepAlive);
    }

    private Mono<Void> bindPublicPort() {
        Integer port = options.publicPort();
        return port == null
                ? Mono.empty()
                : publicSockets
                        .bind(options.publicListenAddress(), port)
                        .doOnSuccess(address -> LOG.info("Public port for health and metadata on {}", address))
                        .then();
    }

    @Override
    public List<SocketAddress> addresses() {
        return apiSockets.addresses();
    }

    List<SocketAddress> ingressAddresses() {
        return ingressSockets.addresses();
    }

    /** The address of the public port; null if there is none. */
    public @Nullable SocketAddress publicAddress() {
        List<SocketAddress> addresses = publicSockets.addresses();
        return addresses.isEmpty() ? null : addresses.get(0);
    }

    @Override
    public Mono<Void> stop(Duration gracePeriod) {
        return Mono.defer(() ->
                unbindAll().then(inFlight.drain(gracePeriod, time.scheduler())).then(closeAll()));
    }

    private Mono<Void> closeAll() {
        return unbindAll().then(Mono.when(apiSockets.close(), publicSockets.close(), ingressSockets.close()));
    }

    private Mono<Void> unbindAll() {
        return Mono.when(apiSockets.unbind(), publicSockets.unbind(), ingressSockets.unbind());
    }

    /** Builds a server. Not thread-safe. */
    public static final class Builder {

        private final ApiBackend backend;
        private final ApiOptions options;
        private final LoopResources loops;
        private ApiRules rules = ApiRules.ALL;
        private CallLogging logging = CallLogging.OFF;
        private List<MessageFilter> filters = List.of();
        private Supplier<List<MessageFilter>> pipeline = List::of;
        private TimeSource time = TimeSource.system();
        private Duration headerTimeout = HEADER_TIMEOUT;
        private Duration halfCloseTimeout = HALF_CLOSE_TIMEOUT;
        private boolean http2 = true;

        private Builder(ApiBackend backend, ApiOptions options, LoopResources loops) {
            this.backend = backend;
            this.options = options;
            this.loops = loops;
        }

        /** Which routes are enabled; all by default. */
        public Builder rules(ApiRules apiRules) {
            rules = apiRules;
            return this;
        }

        /** Whether and how calls are logged. {@link ApiOptions#logCalls()} enables logging, too. */
        public Builder logging(CallLogging callLogging) {
            logging = callLogging;
            return this;
        }

        /** The outer filters, such as tracing and metrics. The first is the outermost. */
        public Builder filters(List<MessageFilter> outerFilters) {
            filters = List.copyOf(outerFilters);
            return this;
        }

        /**
         * The {@code httpPipeline} of the Configuration.
         *
         * @param currentPipeline called for every request; must return the same list until the pipeline changes
         */
        public Builder httpPipeline(Supplier<List<MessageFilter>> currentPipeline) {
            pipeline = currentPipeline;
            return this;
        }

        public Builder time(TimeSource timeSource) {
            time = timeSource;
            return this;
        }

        /** The time limit for request headers; 10 seconds by default. */
        public Builder headerTimeout(Duration timeout) {
            headerTimeout = timeout;
            return this;
        }

        /**
         * The time limit for responses after the client has closed its side of the connection; 5 seconds by default.
         * The client may have disconnected, so calls are cancelled after this time.
         */
        public Builder halfCloseTimeout(Duration timeout) {
            halfCloseTimeout = timeout;
            return this;
        }

        /** Whether HTTP/2 without TLS is supported; true by default. */
        public Builder http2(boolean enabled) {
            http2 = enabled;
            return this;
        }

        public HttpApiServer build() {
            return new HttpApiServer(this);
        }
    }
}
