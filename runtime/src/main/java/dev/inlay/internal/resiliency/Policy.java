package dev.inlay.internal.resiliency;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** The resiliency policy of a target: retry( circuit breaker( timeout( call ))), as far as configured. Thread-safe. */
public interface Policy {

    /** Makes a call under this policy. The supplier creates a new publisher for each attempt. */
    default <T> Mono<T> run(Supplier<Mono<T>> call) {
        return run(call, Outcomes.errorsOnly());
    }

    /** Makes a call whose values can be failures, too, as an HTTP response with status 503. */
    <T> Mono<T> run(Supplier<Mono<T>> call, Outcomes<T> outcomes);

    /** This policy with another one inside: each attempt is made under the inner one. */
    default Policy around(Policy inner) {
        return new NestedPolicy(this, inner);
    }

    /**
     * This policy with other retries. Its timeout and its circuit breaker stay.
     *
     * @param operation the name of the operation in the log
     * @param maxAttempts the first attempt and its retries
     * @param pause the delay after a number of failures
     */
    default Policy withRetries(String operation, int maxAttempts, IntFunction<Duration> pause, TimeSource time) {
        return new TargetPolicy(operation, null, null, null, NoPolicyListener.INSTANCE, time)
                .withRetries(operation, maxAttempts, pause, time)
                .around(this);
    }

    /** Whether the call can be retried, so that its input must stay available. */
    boolean hasRetries();

    /** A policy that makes the call unchanged. */
    static Policy none() {
        return NoPolicy.INSTANCE;
    }
}
