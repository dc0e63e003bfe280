package dev.inlay.spring.serving;

import dev.inlay.annotation.InternalApi;
import dev.inlay.app.AppChannel;
import dev.inlay.app.HttpAppChannel;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import java.net.URI;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Passes requests to a servlet application through a connection to its own web server. */
@InternalApi
public final class LoopbackAppChannel implements AppChannel {

    private static final boolean HAS_SPRING_MVC = ClassUtils.isPresent(
            "org.springframework.web.servlet.DispatcherServlet", LoopbackAppChannel.class.getClassLoader());

    private final HttpAppChannel http = new HttpAppChannel(this::address);
    private final ApplicationWebServer server;
    private volatile boolean hasResponded;

    public LoopbackAppChannel(ApplicationWebServer server) {
        this.server = server;
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        URI address = server.address();
        if (address != null && "http".equals(address.getScheme()) && BlockingInitRequest.matches(request)) {
            // Without a response, the usual client tries again and reports the reason.
            return BlockingInitRequest.send(address, request).switchIfEmpty(Mono.defer(() -> call(request)));
        }
        return call(request);
    }

    @Override
    public boolean reportsRoutes() {
        return HAS_SPRING_MVC;
    }

    /** The first call creates the client and its event loops, for which the caller's event loop must not wait. */
    private Mono<InvokeResponse> call(InvokeRequest request) {
        return hasResponded
                ? http.invoke(request)
                : http.invoke(request)
                        .subscribeOn(Schedulers.boundedElastic())
                        .doOnNext(response -> hasResponded = true);
    }

    private URI address() {
        URI address = server.address();
        if (address == null) {
            throw new IllegalStateException("the web server of the application has not started");
        }
        return address;
    }
}
