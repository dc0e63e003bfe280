package dev.inlay.internal.resiliency;

import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** A policy that makes the call unchanged. */
enum NoPolicy implements Policy {
    INSTANCE;

    @Override
    public <T> Mono<T> run(Supplier<Mono<T>> call, Outcomes<T> outcomes) {
        return call.get();
    }

    @Override
    public Policy around(Policy inner) {
        return inner;
    }

    @Override
    public boolean hasRetries() {
        return false;
    }
}
