package dev.inlay.spring.internal.web;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.RouteHeader;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.spring.internal.web.Routes.Presence;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Sends the runtime's own requests only to routes that exist. An application may answer any other request with status 500, 401 or a page,
 * which the runtime could not tell from the response of a route. Thread-safe.
 */
public final class RouteCalls {

    private static final Logger LOG = LoggerFactory.getLogger(RouteCalls.class);

    /** With the length of a path, this limits the memory. The names of jobs and actors are part of their paths. */
    private static final int MAX_KNOWN = 256;

    private static final int MAX_KNOWN_LENGTH = 256;
    private static final int NOT_FOUND = 404;

    private final AppChannel application;
    private final Routes routes;

    /** Saves the lookup for each event of a subscription. */
    private final Set<String> present = ConcurrentHashMap.newKeySet();

    public RouteCalls(AppChannel application, Routes routes) {
        this.application = application;
        this.routes = routes;
    }

    /** See {@link AppChannel#invokeRoute}. */
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        return Mono.defer(() -> find(request)).flatMap(presence -> switch (presence) {
            case PRESENT -> application.invoke(request);
            case ABSENT -> Mono.fromRunnable(() -> request.body().release());
            case FILTERED, UNKNOWN -> probe(request, presence);
        });
    }

    private Mono<Presence> find(InvokeRequest request) {
        String route = routeOf(request);
        if (present.contains(route)) {
            return Mono.just(Presence.PRESENT);
        }
        return Mono.defer(() -> routes.find(request))
                .subscribeOn(Schedulers.boundedElastic())
                .doOnNext(presence -> remember(route, presence))
                .onErrorResume(error -> {
                    LOG.debug("The handler mappings do not tell whether there is a route for {}", route, error);
                    return Mono.just(Presence.UNKNOWN);
                });
    }

    private void remember(String route, Presence presence) {
        if (presence == Presence.PRESENT && route.length() <= MAX_KNOWN_LENGTH) {
            if (present.size() >= MAX_KNOWN) {
                present.clear();
            }
            present.add(route);
        }
    }

    private static String routeOf(InvokeRequest request) {
        return request.verb() + " " + request.pathAndQuery();
    }

    /** With the header, a request that passes the filters ends with status 404 unless Spring has a route for it. */
    private Mono<InvokeResponse> probe(InvokeRequest request, Presence presence) {
        return application
                .invoke(request.withHeader(RouteHeader.NAME, RouteHeader.VALUE))
                .filter(response -> {
                    int status = response.status();
                    if (response.headers().contains(RouteHeader.NAME)) {
                        remember(routeOf(request), Presence.PRESENT);
                    } else if (status == NOT_FOUND || (presence == Presence.FILTERED && wantsLogin(status))) {
                        LOG.debug("There is no route for {}: status {}", routeOf(request), status);
                        response.body().release();
                        return false;
                    }
                    return true;
                });
    }

    /** A filter responds so to every path. */
    private static boolean wantsLogin(int status) {
        return status == 401 || status == 403 || status / 100 == 3;
    }
}
