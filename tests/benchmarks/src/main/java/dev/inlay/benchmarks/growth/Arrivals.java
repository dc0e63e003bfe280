package dev.inlay.benchmarks.growth;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Counts the items that reach an application. One that is delivered twice counts once. Thread-safe. */
final class Arrivals {

    private final int expected;
    private final Set<String> arrived = ConcurrentHashMap.newKeySet();
    private final Sinks.Empty<Void> all = Sinks.empty();

    Arrivals(int expected) {
        this.expected = expected;
    }

    /** Records an item, and returns the empty body of the response. */
    Mono<byte[]> add(@Nullable String item) {
        if (arrived.add(Objects.requireNonNull(item)) && arrived.size() >= expected) {
            all.tryEmitEmpty();
        }
        return Mono.just(new byte[0]);
    }

    /** Completes when all have arrived. */
    Mono<Void> all() {
        return all.asMono()
                .timeout(
                        Measurements.LIMIT.minusSeconds(1),
                        Mono.error(() ->
                                new IllegalStateException(arrived.size() + " of " + expected + " items have arrived")));
    }
}
