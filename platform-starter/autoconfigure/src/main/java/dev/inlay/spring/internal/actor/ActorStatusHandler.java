package dev.inlay.spring.internal.actor;

import dev.inlay.actor.FailureStatus;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

/** Lets WebFlux respond with the status that the exception of an actor declares. */
public final class ActorStatusHandler implements WebExceptionHandler, Ordered {

    /** Before Spring Boot's handler, which writes the response and has -1. */
    @Override
    public int getOrder() {
        return -2;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
        FailureStatus status = DeclaredStatuses.ofActor(failure);
        if (status == null) {
            return Mono.error(failure);
        }
        String reason = status.reason().isEmpty() ? null : status.reason();
        return Mono.error(new ResponseStatusException(HttpStatusCode.valueOf(status.code()), reason, failure));
    }
}
