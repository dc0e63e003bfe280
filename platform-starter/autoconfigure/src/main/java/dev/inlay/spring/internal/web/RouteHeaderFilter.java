package dev.inlay.spring.internal.web;

import dev.inlay.internal.app.RouteHeader;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.resource.ResourceWebHandler;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Sets the {@link RouteHeader} in a WebFlux application. */
public final class RouteHeaderFilter implements WebFilter {

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        if (exchange.getRequest().getHeaders().getFirst(RouteHeader.NAME) != null) {
            exchange.getResponse().beforeCommit(() -> Mono.fromRunnable(() -> report(exchange)));
        }
        return chain.filter(exchange);
    }

    private static void report(ServerWebExchange exchange) {
        Object handler = exchange.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE);
        // The handler for static resources matches every path.
        if (handler != null && !(handler instanceof ResourceWebHandler)) {
            exchange.getResponse().getHeaders().set(RouteHeader.NAME, RouteHeader.VALUE);
        }
    }
}
