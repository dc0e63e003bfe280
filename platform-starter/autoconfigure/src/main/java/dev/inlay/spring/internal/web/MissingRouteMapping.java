package dev.inlay.spring.internal.web;

import dev.inlay.internal.app.RouteHeader;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.resource.ResourceWebHandler;
import org.springframework.web.server.MethodNotAllowedException;
import org.springframework.web.server.NotAcceptableStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.UnsupportedMediaTypeStatusException;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Responds with status 404 to a request with the {@link RouteHeader} for which no other mapping of WebFlux has a route. So the application's
 * exception handlers do not get it.
 */
public record MissingRouteMapping(ListableBeanFactory beans) implements HandlerMapping, Ordered {

    private static final WebHandler NOT_FOUND = exchange -> {
        exchange.getAttributes().remove(BEST_MATCHING_HANDLER_ATTRIBUTE);
        exchange.getResponse().setStatusCode(HttpStatus.NOT_FOUND);
        return exchange.getResponse().setComplete();
    };

    @Override
    public Mono<Object> getHandler(ServerWebExchange exchange) {
        return exchange.getRequest().getHeaders().getFirst(RouteHeader.NAME) == null
                ? Mono.empty()
                : hasRoute(exchange).mapNotNull(hasRoute -> hasRoute ? null : NOT_FOUND);
    }

    public Mono<Boolean> hasRoute(ServerWebExchange exchange) {
        return Flux.fromIterable(
                        BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, HandlerMapping.class, true, false)
                                .values())
                .filter(mapping -> !(mapping instanceof MissingRouteMapping))
                .concatMap(mapping -> mapping.getHandler(exchange).onErrorComplete(MethodNotAllowedException.class))
                // The handler for static resources matches every path.
                .any(handler -> !(handler instanceof ResourceWebHandler files)
                        || Routes.hasFile(
                                files.getLocations(),
                                exchange.getRequest()
                                        .getPath()
                                        .pathWithinApplication()
                                        .value()))
                // The route is there, and the response says what is wrong with it.
                .onErrorReturn(UnsupportedMediaTypeStatusException.class, true)
                .onErrorReturn(NotAcceptableStatusException.class, true);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
