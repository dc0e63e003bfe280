package dev.inlay.internal.resiliency;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All Resiliency manifests of an application, merged. If two policies or targets have the same name, the later one
 * wins.
 *
 * @param timeouts timeout policies by name; zero disables the timeout
 * @param retries retry policies by name
 * @param breakers circuit breaker policies by name
 * @param apps targets by app id
 * @param components targets by component name
 * @param actors targets by actor type
 */
record ResiliencyManifest(
        Map<String, Duration> timeouts,
        Map<String, RetrySettings> retries,
        Map<String, BreakerSettings> breakers,
        Map<String, AppTarget> apps,
        Map<String, ComponentTarget> components,
        Map<String, ActorTarget> actors) {

    ResiliencyManifest {
        timeouts = Map.copyOf(timeouts);
        retries = Map.copyOf(retries);
        breakers = Map.copyOf(breakers);
        apps = Map.copyOf(apps);
        components = Map.copyOf(components);
        actors = Map.copyOf(actors);
    }

    /** The names of a target's policies; null if it has none of a kind. */
    record PolicyNames(
            @Nullable String timeout,
            @Nullable String retry,
            @Nullable String breaker) {}

    /** The policies for calls to an application, and the maximum number of its circuit breakers. */
    record AppTarget(PolicyNames policies, int breakerCacheSize) {
        static final int DEFAULT_BREAKER_CACHE_SIZE = 100;
    }

    /** The policies for a component, by direction. */
    record ComponentTarget(PolicyNames inbound, PolicyNames outbound) {}

    /** The policies for an actor type. */
    record ActorTarget(PolicyNames policies, BreakerScope breakerScope, int breakerCacheSize) {
        static final int DEFAULT_BREAKER_CACHE_SIZE = 5000;
    }

    /** Which actors share a circuit breaker. */
    enum BreakerScope {
        TYPE,
        ID,
        BOTH
    }
}
