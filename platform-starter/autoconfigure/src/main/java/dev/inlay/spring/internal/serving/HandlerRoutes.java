package dev.inlay.spring.internal.serving;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.spring.internal.web.MissingRouteMapping;
import dev.inlay.spring.internal.web.Routes;
import java.net.URI;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import org.springframework.web.server.adapter.DefaultServerWebExchange;
import org.springframework.web.server.adapter.HttpWebHandlerAdapter;
import org.springframework.web.server.handler.FilteringWebHandler;
import org.springframework.web.server.handler.WebHandlerDecorator;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The routes of a WebFlux application: its handler mappings, and its filters. */
record HandlerRoutes(HttpHandler handler) implements Routes {

    @Override
    public Mono<Presence> find(InvokeRequest request) {
        // Another handler, such as that of a base path, may change the request.
        if (!(handler instanceof HttpWebHandlerAdapter adapter)) {
            return Mono.just(Presence.UNKNOWN);
        }
        boolean hasOwnFilter = false;
        WebHandler next = adapter;
        while (next instanceof WebHandlerDecorator decorator) {
            hasOwnFilter |= decorator instanceof FilteringWebHandler filtering
                    && !filtering.getFilters().stream()
                            .allMatch(filter ->
                                    Routes.isFrameworkFilter(filter.getClass().getName()));
            next = decorator.getDelegate();
        }
        if (!(next instanceof DispatcherHandler) || adapter.getApplicationContext() == null) {
            return Mono.just(Presence.UNKNOWN);
        }
        Presence withoutRoute = hasOwnFilter ? Presence.FILTERED : Presence.ABSENT;
        MissingRouteMapping mappings = new MissingRouteMapping(adapter.getApplicationContext());
        return exchange(adapter, request)
                .flatMap(mappings::hasRoute)
                .map(hasRoute -> hasRoute ? Presence.PRESENT : withoutRoute);
    }

    /** The body is for the request that may follow. */
    private static Mono<ServerWebExchange> exchange(HttpWebHandlerAdapter adapter, InvokeRequest request) {
        MessageBody unreadable = MessageBody.stream(
                Flux.error(() -> new UnsupportedOperationException("a lookup of a route has no body")),
                request.body().length());
        return Mono.fromSupplier(() -> new DefaultServerWebExchange(
                new HandlerRequest(
                        request.withBody(unreadable), URI.create("http://localhost" + request.pathAndQuery())),
                new HandlerResponse(response -> {}, Disposables.disposed()),
                adapter.getSessionManager(),
                adapter.getCodecConfigurer(),
                adapter.getLocaleContextResolver()));
    }
}
