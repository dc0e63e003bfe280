package dev.inlay.spring.internal.serving;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.concurrent.Lazy;
import dev.inlay.internal.network.app.HttpAppChannel;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.spring.internal.web.RouteCalls;
import dev.inlay.spring.internal.web.ServletRoutes;
import java.net.URI;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Passes requests to a servlet application through a connection to its own web server: a socket, or for Tomcat, one in memory. */
public final class LoopbackAppChannel implements AppChannel {

    private static final Logger LOG = LoggerFactory.getLogger(LoopbackAppChannel.class);

    private static final boolean HAS_SPRING_MVC = isPresent("org.springframework.web.servlet.DispatcherServlet");

    private final Client sockets = new Client(() -> new HttpAppChannel(this::address));
    private final ApplicationWebServer server;

    /** Null if only sockets are to be used. */
    private final @Nullable ApplicationContext application;

    /** Null if only a request tells whether there is a route. */
    private final @Nullable RouteCalls routes;

    private volatile @Nullable Route route;

    /** Creates a channel that uses only sockets. */
    public LoopbackAppChannel(ApplicationWebServer server) {
        this.server = server;
        this.application = null;
        this.routes = null;
    }

    /** Creates a channel that uses connections in memory if the web server of the application allows it. */
    public LoopbackAppChannel(ApplicationWebServer server, ApplicationContext application) {
        this(server, application, true);
    }

    /** Creates a channel that knows the routes of the application. It uses only sockets unless {@code inMemory} is true. */
    public LoopbackAppChannel(ApplicationWebServer server, ApplicationContext application, boolean inMemory) {
        this.server = server;
        this.routes = HAS_SPRING_MVC ? new RouteCalls(this::invoke, new ServletRoutes(application)) : null;
        this.application = inMemory && !NativeDetector.inNativeImage() && isPresent("org.apache.catalina.Lifecycle")
                ? application
                : null;
    }

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent(name, LoopbackAppChannel.class.getClassLoader());
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        URI address = server.address();
        if (address != null && "http".equals(address.getScheme()) && BlockingInitRequest.matches(request)) {
            // Without a response, the usual client tries again and reports the reason.
            return BlockingInitRequest.send(address, request).switchIfEmpty(call(request));
        }
        return call(request);
    }

    @Override
    public Mono<InvokeResponse> invokeRoute(InvokeRequest request) {
        return routes == null ? invoke(request) : routes.invoke(request);
    }

    @Override
    public boolean reportsRoutes() {
        return HAS_SPRING_MVC;
    }

    private Mono<InvokeResponse> call(InvokeRequest request) {
        return Mono.defer(() -> {
            URI address = server.address();
            ApplicationContext context = application;
            if (context == null || address == null) {
                return sockets.call(request);
            }
            Route known = route;
            if (known != null && known.address.equals(address)) {
                return clientOf(known).call(request);
            }
            // The search for a route reads files.
            return Mono.defer(() -> clientOf(routeTo(context, address)).call(request))
                    .subscribeOn(Schedulers.boundedElastic());
        });
    }

    private Client clientOf(Route current) {
        // Tomcat decides what a new connection gets while it shuts down.
        return current.tomcat != null && current.tomcat.isAccepting() ? current.client : sockets;
    }

    /** A web server that restarts may get another port. Its old connections have ended with it. */
    private synchronized Route routeTo(ApplicationContext context, URI address) {
        Route current = route;
        if (current == null || !current.address.equals(address)) {
            TomcatConnector tomcat = findTomcat(context, address);
            current = new Route(
                    address,
                    tomcat,
                    tomcat == null ? sockets : new Client(() -> new HttpAppChannel(address, tomcat::connect)));
            route = current;
        }
        return current;
    }

    private static @Nullable TomcatConnector findTomcat(ApplicationContext context, URI address) {
        try {
            return TomcatConnector.find(context, address);
        } catch (LinkageError e) {
            LOG.debug("Calls reach the web server through sockets: this Tomcat has other classes than expected", e);
            return null;
        }
    }

    private URI address() {
        URI address = server.address();
        if (address == null) {
            throw new IllegalStateException("the web server of the application has not started");
        }
        return address;
    }

    private record Route(URI address, @Nullable TomcatConnector tomcat, Client client) {}

    /** The first call creates the event loops of the client, for which the caller's event loop must not wait. */
    private static final class Client {

        private final Supplier<HttpAppChannel> http;
        private volatile boolean hasResponded;

        Client(Supplier<HttpAppChannel> http) {
            this.http = new Lazy<>(http);
        }

        Mono<InvokeResponse> call(InvokeRequest request) {
            return hasResponded
                    ? http.get().invoke(request)
                    : Mono.defer(() -> http.get().invoke(request))
                            .subscribeOn(Schedulers.boundedElastic())
                            .doOnNext(response -> hasResponded = true);
        }
    }
}
