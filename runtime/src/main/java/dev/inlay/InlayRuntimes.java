package dev.inlay;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Creates runtimes. */
public final class InlayRuntimes {

    private InlayRuntimes() {}

    /** Creates a builder. */
    public static Builder builder(RuntimeOptions options) {
        return new RuntimeBuilder(options);
    }

    /** Builds a runtime. Not thread-safe. */
    public abstract static class Builder {

        /** Only Inlay implements this class. */
        protected Builder() {}

        /**
         * Replaces the system's clock and scheduler, for a test. The runtime then expects no second instance, and takes no lease for its
         * jobs and actors, so that the test finds neither the timers nor the writes of that lease.
         */
        public abstract Builder time(TimeSource source);

        /** Converts values to and from JSON. */
        public abstract Builder codec(JsonCodec json);

        /** Receives the runtime's observations; none by default. */
        public abstract Builder observations(ObservationRegistry registry);

        /** Receives the runtime's counters and gauges, such as those of workflows and dead letters; none by default. */
        public abstract Builder meters(MeterRegistry registry);

        /** The connection to the application, for the metadata API. */
        public abstract Builder appConnection(RuntimeMetadata.AppConnection connection);

        /** The connection to the application, for the metadata API; null as long as it is not known. */
        public abstract Builder appConnection(Supplier<RuntimeMetadata.@Nullable AppConnection> connection);

        /** Propagates traces in headers; by default they are not propagated. */
        public abstract Builder propagator(Propagator tracePropagator);

        /** The registry for the circuit breakers of Resiliency manifests. */
        public abstract Builder circuitBreakers(CircuitBreakerRegistry registry);

        /** The registry for the retries of Resiliency manifests. */
        public abstract Builder retries(RetryRegistry registry);

        /** The registry for the timeouts of Resiliency manifests. */
        public abstract Builder timeLimiters(TimeLimiterRegistry registry);

        /** Factories that replace those on the class path with the same type and version. */
        public abstract Builder factories(List<ComponentFactory> replacements);

        /** Adds a component that is not defined in a manifest. */
        public abstract Builder component(ComponentManifest component);

        /** Adds a component that is used only if no other one has its name. */
        public abstract Builder defaultComponent(ComponentManifest component);

        /** The name resolver if no Configuration contains one. */
        public abstract Builder defaultNameResolver(ComponentManifest resolver);

        /** The component name of the store for {@link InlayRuntime#state()}; {@code statestore} by default. */
        public abstract Builder defaultStore(String name);

        /**
         * Keeps the port for other instances closed until it is needed, and starts Netty, gRPC and the keys of a cluster only for the port
         * or for the first call of another instance. A member of a cluster needs the port when it has actors or workflows, or when another
         * application is a member. An instance without a cluster never does. Has no effect with a control plane, or if a Configuration
         * names a name resolver.
         *
         * @return this builder
         */
        public abstract Builder openPortWhenNeeded();

        /**
         * Initializes the {@linkplain #defaultComponent default} broker and lock store on their first use, and the name resolver as well
         * if {@linkplain #openPortWhenNeeded the port may stay closed}. Their faults then fail that use instead of the start.
         *
         * @return this builder
         */
        public abstract Builder deferDefaultComponents();

        /**
         * Logs the steps of a successful start, such as each component that has become ready, at the level DEBUG instead of INFO.
         *
         * @return this builder
         */
        public abstract Builder startQuietly();

        /** How long a step of a change of placement may take; 30 seconds by default. */
        public abstract Builder placementTimeout(Duration timeout);

        /** The component name of the state store for actors if no manifest names one; none by default. */
        public abstract Builder defaultActorStore(String name);

        /** Reads environment variables; by default those of the process. */
        public abstract Builder environment(UnaryOperator<@Nullable String> variables);

        /**
         * Reads and validates all manifests. Blocks, so it must not be called on an event loop.
         *
         * @throws dev.inlay.component.InvalidManifestException with all faults
         */
        public abstract InlayRuntime build();
    }
}
