package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiRules;
import dev.inlay.internal.endpoint.CallLogging;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.ApiServer;
import dev.inlay.internal.network.peer.GrpcServer;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.time.TimeSource;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/**
 * The gRPC API: the service {@code Dapr}, reflection, and a proxy that forwards calls of all other services to the
 * applications that they name. The interceptors are, in this order: tracing, logging, access.
 */
public final class GrpcApiServer implements ApiServer {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcApiServer.class);

    private final ApiOptions options;
    private final String appId;
    private final LoopResources loops;
    private final FallbackServices fallback;
    private final DaprServiceBuilder methods;
    private final List<ServerInterceptor> interceptors;
    private final Telemetry telemetry;
    private final TimeSource time;
    private final List<GrpcServer> listeners = new CopyOnWriteArrayList<>();
    private final List<SocketAddress> addresses = new CopyOnWriteArrayList<>();

    private GrpcApiServer(Builder builder) {
        this.options = builder.options;
        this.appId = builder.backend.app().appId();
        this.loops = builder.loops;
        this.fallback = new FallbackServices(builder.backend, options.maxBodySize());
        this.methods = DaprService.methods(builder.backend);
        this.telemetry = builder.backend.telemetry();
        this.time = builder.time;
        this.interceptors = new ArrayList<>(List.of(new TracingInterceptor(telemetry)));
        if (options.logCalls() || builder.logging.enabled()) {
            interceptors.add(new LoggingInterceptor(builder.time));
        }
        interceptors.add(new AccessInterceptor(options.apiToken(), builder.rules, methods.groups()));
    }

    /**
     * Creates a builder.
     *
     * @param loops the event loops to use; the caller closes them
     */
    public static Builder builder(ApiBackend backend, ApiOptions options, LoopResources loops) {
        return new Builder(backend, options, loops);
    }

    @Override
    public Mono<Void> start() {
        return Mono.defer(this::bind).onErrorResume(error -> stop(Duration.ZERO).then(Mono.error(error)));
    }

    private Mono<Void> bind() {
        Path folder = options.unixDomainSocketFolder();
        if (folder != null) {
            Path socket = folder.resolve("dapr-" + appId + "-grpc.socket");
            return listen(new DomainSocketAddress(socket.toFile()))
                    .doOnSuccess(address -> LOG.info("gRPC API on Unix socket {}", socket))
                    .then();
        }
        // If any free port may be used, the first address determines it.
        return Flux.fromIterable(options.listenAddresses())
                .concatMap(host ->
                        resolve(host).flatMap(this::listen).doOnSuccess(address -> LOG.info("gRPC API on {}", address)))
                .then();
    }

    private Mono<SocketAddress> resolve(String host) {
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        return Mono.<SocketAddress>fromCallable(
                        () -> bare.isEmpty() ? new InetSocketAddress(port()) : new InetSocketAddress(bare, port()))
                .subscribeOn(Schedulers.boundedElastic());
    }

    private int port() {
        return addresses.isEmpty() ? options.grpcPort() : ((InetSocketAddress) addresses.get(0)).getPort();
    }

    private Mono<SocketAddress> listen(SocketAddress address) {
        return ApplicationCode.guard(Mono.defer(() -> {
            GrpcServer listener = new GrpcServer(
                    "the gRPC API",
                    address,
                    InsecureServerCredentials.create(),
                    loops,
                    options.maxBodySize(),
                    telemetry.serverCallListener(),
                    time,
                    this::addServices);
            listeners.add(listener);
            return listener.start().doOnSuccess(addresses::add);
        }));
    }

    private void addServices(NettyServerBuilder server) {
        // gRPC calls interceptors in the reverse order.
        for (int i = interceptors.size() - 1; i >= 0; i--) {
            server.intercept(interceptors.get(i));
        }
        server.addService(methods.service()).fallbackHandlerRegistry(fallback);
    }

    @Override
    public List<SocketAddress> addresses() {
        return List.copyOf(addresses);
    }

    @Override
    public Mono<Void> stop(Duration gracePeriod) {
        return Mono.defer(() -> {
            methods.endStreams();
            List<GrpcServer> open = List.copyOf(listeners);
            listeners.clear();
            addresses.clear();
            return Mono.when(
                    open.stream().map(listener -> listener.stop(gracePeriod)).toList());
        });
    }

    /** Builds a server. Not thread-safe. */
    public static final class Builder {

        private final ApiBackend backend;
        private final ApiOptions options;
        private final LoopResources loops;
        private ApiRules rules = ApiRules.ALL;
        private CallLogging logging = CallLogging.OFF;
        private TimeSource time = TimeSource.system();

        private Builder(ApiBackend backend, ApiOptions options, LoopResources loops) {
            this.backend = backend;
            this.options = options;
            this.loops = loops;
        }

        /** Which methods are enabled; all by default. */
        public Builder rules(ApiRules apiRules) {
            rules = apiRules;
            return this;
        }

        /** Whether and how calls are logged. {@link ApiOptions#logCalls()} enables logging, too. */
        public Builder logging(CallLogging callLogging) {
            logging = callLogging;
            return this;
        }

        public Builder time(TimeSource timeSource) {
            time = timeSource;
            return this;
        }

        public GrpcApiServer build() {
            return new GrpcApiServer(this);
        }
    }
}
