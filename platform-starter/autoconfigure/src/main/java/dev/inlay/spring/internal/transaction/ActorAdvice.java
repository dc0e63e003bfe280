package dev.inlay.spring.internal.transaction;

import reactor.core.publisher.Mono;

/** Connects actors with transactions. An interface, because {@code spring-tx} is optional. */
public interface ActorAdvice {

    /** Lets the state of an actor commit with the transactions of its methods, if the object is a proxy. */
    void addTo(Object actor);

    /** Keeps the call of an actor's method out of the reactive transaction of its caller. */
    Mono<Object> isolate(Mono<Object> call);
}
