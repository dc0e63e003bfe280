package dev.inlay.spring.dashboard.internal;

import java.util.Map;
import org.springframework.context.ApplicationContext;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Maps only requests to the application's own port. The context of a separate management port inherits every mapping. */
final class ReactiveMapping extends SimpleUrlHandlerMapping {

    ReactiveMapping(Map<String, ?> handlers, int order) {
        super(handlers, order);
    }

    @Override
    public Mono<Object> getHandlerInternal(ServerWebExchange exchange) {
        ApplicationContext receiver = exchange.getApplicationContext();
        return receiver == null || receiver == getApplicationContext()
                ? super.getHandlerInternal(exchange)
                : Mono.empty();
    }
}
