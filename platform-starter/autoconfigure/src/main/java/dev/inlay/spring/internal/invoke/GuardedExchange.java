package dev.inlay.spring.internal.invoke;

import dev.inlay.internal.time.ApplicationCode;
import org.springframework.web.reactive.function.client.ClientResponse;
import reactor.core.publisher.Mono;

/**
 * Lets the call of an actor, job or subscriber fail if its operators throw an error of the JVM after a request of a {@code WebClient}.
 * The event loop of the connection would only log it. Requests of other code stay as they are.
 */
public final class GuardedExchange {

    private GuardedExchange() {}

    public static Mono<ClientResponse> of(Mono<ClientResponse> exchange) {
        return Mono.deferContextual(context -> ApplicationCode.isGuarded(context)
                ? ApplicationCode.deliver(exchange.map(response ->
                        response.mutate().body(ApplicationCode::guardStream).build()))
                : exchange);
    }
}
