package dev.inlay.internal.network;

import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiConfiguration;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.ApiServer;
import dev.inlay.internal.network.api.grpc.GrpcApiServer;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.internal.telemetry.ApiTracing;
import dev.inlay.message.MessageFilter;
import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** The HTTP and the gRPC server of one runtime. Thread-safe. */
public final class ApiServers {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServers.class);

    private final ApiServer grpc;
    private final HttpApiServer http;
    private final boolean hasToken;

    private ApiServers(ApiServer grpc, HttpApiServer http, boolean hasToken) {
        this.hasToken = hasToken;
        this.grpc = grpc;
        this.http = http;
    }

    /**
     * Options of the HTTP server.
     *
     * @param metrics measures requests; null for no metrics
     * @param pipeline the middleware of the Configuration
     * @param http2 whether HTTP/2 without TLS is supported
     */
    public record HttpOptions(@Nullable MessageFilter metrics, MessageFilter pipeline, boolean http2) {}

    /**
     * Creates the servers without starting them.
     *
     * @param loops the event loops to use; the caller closes them
     */
    public static ApiServers of(
            ApiBackend backend,
            ApiOptions options,
            ApiConfiguration configuration,
            HttpOptions http,
            LoopResources loops,
            TimeSource time) {
        ApiServer grpc = GrpcApiServer.builder(backend, options, loops)
                .rules(configuration.rules())
                .logging(configuration.logging())
                .time(time)
                .build();
        List<MessageFilter> filters = new ArrayList<>(List.of(new ApiTracing(backend.telemetry())));
        if (http.metrics() != null) {
            filters.add(http.metrics());
        }
        List<MessageFilter> pipeline = List.of(http.pipeline());
        HttpApiServer httpServer = HttpApiServer.builder(backend, options, loops)
                .rules(configuration.rules())
                .logging(configuration.logging())
                .filters(filters)
                .httpPipeline(() -> pipeline)
                .http2(http.http2())
                .time(time)
                .build();
        return new ApiServers(
                grpc,
                httpServer,
                !Objects.requireNonNullElse(options.apiToken(), "").isEmpty());
    }

    /**
     * Opens the ports. If one of them cannot be opened, fails with a message that contains the address, and closes all.
     */
    public Mono<Void> start() {
        return grpc.start()
                .then(Mono.defer(http::start))
                .doOnSuccess(started -> warnIfUnprotected())
                .onErrorResume(error -> stop(Duration.ZERO).then(Mono.error(error)));
    }

    /** Asks the gRPC server, because the HTTP server also has the ingress addresses, which are meant to be open. */
    private void warnIfUnprotected() {
        boolean isOpen = grpc.addresses().stream()
                .anyMatch(address -> address instanceof InetSocketAddress socket
                        && !socket.getAddress().isLoopbackAddress());
        if (isOpen && !hasToken) {
            LOG.warn(
                    "The API has no token and listens beyond the loopback address, so whoever can reach its ports can read all state"
                            + " and secrets (cure: set DAPR_API_TOKEN, or restrict inlay.api.listen-addresses or --dapr-listen-addresses)");
        }
    }

    /** The addresses of the HTTP server; empty if it is not running. */
    public List<SocketAddress> httpAddresses() {
        return http.addresses();
    }

    /** The addresses of the gRPC server; empty if it is not running. */
    public List<SocketAddress> grpcAddresses() {
        return grpc.addresses();
    }

    /** The address of the public port for health and metadata; null if there is none. */
    public @Nullable SocketAddress publicAddress() {
        return http.publicAddress();
    }

    /**
     * Moves the clients of the ingress addresses to other instances: accepts no new connections there, and closes the
     * existing ones after their next response. The other addresses are not affected.
     */
    public Mono<Void> drainIngress() {
        return http.drainIngress();
    }

    /** Rejects new requests, and waits for those in progress. Cancels them after the grace period. */
    public Mono<Void> stop(Duration gracePeriod) {
        return Mono.when(http.stop(gracePeriod), grpc.stop(gracePeriod));
    }
}
