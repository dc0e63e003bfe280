package dev.inlay.controlplane.process;

import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.network.http.HttpServers;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRoutes;
import reactor.netty.resources.LoopResources;

/** An HTTP server without TLS that runs as long as the application context. */
public class PlainHttpServer implements SmartLifecycle {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private final Logger log;
    private final String purpose;
    private final InetSocketAddress listen;
    private final int phase;
    private final HttpServer httpServer;
    private volatile @Nullable DisposableServer server;

    /**
     * @param scope of its log lines
     * @param purpose what it serves, for log lines and errors, such as {@code the dashboard}
     * @param phase one of {@link ProcessPhases}
     */
    public PlainHttpServer(
            String scope,
            String purpose,
            InetSocketAddress listen,
            int phase,
            Consumer<HttpServerRoutes> routes,
            LoopResources loops) {
        this.log = LoggerFactory.getLogger(scope);
        this.purpose = purpose;
        this.listen = listen;
        this.phase = phase;
        this.httpServer =
                HttpServers.create().runOn(loops).bindAddress(() -> listen).route(routes);
    }

    /** @throws AddressUnavailableException if the address is taken */
    @Override
    public final void start() {
        server = ServerStart.await(httpServer
                .bind()
                .onErrorMap(error -> new AddressUnavailableException(
                        purpose, listen.getHostString() + ":" + listen.getPort(), error)));
        log.info("Serving {} on port {}", purpose, port());
    }

    /** The port; 0 while the server does not listen. */
    public final int port() {
        DisposableServer current = server;
        return current == null ? 0 : current.port();
    }

    @Override
    public final void stop() {
        DisposableServer current = server;
        server = null;
        if (current != null) {
            log.info("Stopping {}", purpose);
            current.disposeNow(STOP_TIMEOUT);
        }
    }

    @Override
    public final boolean isRunning() {
        return server != null;
    }

    @Override
    public final int getPhase() {
        return phase;
    }
}
