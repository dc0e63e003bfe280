package dev.inlay.spring.dashboard.internal;

import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Takes the dashboard's demand for a login to Spring Security. WebFlux would first offer an exception of a handler to the application's
 * {@code @ControllerAdvice}, which often catches everything.
 */
final class ReactiveLoginFilter implements WebFilter {

    private static final String DEMAND = ReactiveLoginFilter.class.getName();

    /** The exception is thrown when the handler has completed. */
    static void demandLogin(ServerWebExchange exchange, RuntimeException demand) {
        exchange.getAttributes().put(DEMAND, demand);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return chain.filter(exchange).then(Mono.fromRunnable(() -> {
            if (exchange.getAttribute(DEMAND) instanceof RuntimeException demand) {
                throw demand;
            }
        }));
    }
}
