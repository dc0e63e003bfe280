package dev.inlay.internal.resiliency;

import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Two policies, of which the inner one applies to each attempt of the outer one. */
record NestedPolicy(Policy outer, Policy inner) implements Policy {

    @Override
    public <T> Mono<T> run(Supplier<Mono<T>> call, Outcomes<T> outcomes) {
        return outer.run(() -> inner.run(call, outcomes), outcomes);
    }

    @Override
    public boolean hasRetries() {
        return outer.hasRetries() || inner.hasRetries();
    }
}
