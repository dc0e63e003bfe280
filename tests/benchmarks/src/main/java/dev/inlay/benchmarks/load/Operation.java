package dev.inlay.benchmarks.load;

import reactor.core.publisher.Mono;

/** Does a piece of work once. */
@FunctionalInterface
public interface Operation {

    Mono<?> call();
}
