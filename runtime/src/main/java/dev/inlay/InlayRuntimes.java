package dev.inlay;

import dev.inlay.annotation.InternalApi;
import dev.inlay.app.AppOptions;
import dev.inlay.app.InitEndpoint;
import dev.inlay.block.BuildingBlock;
import dev.inlay.cluster.ClusterSettings;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.InitListener;
import dev.inlay.component.Manifests;
import dev.inlay.component.reload.FolderSource;
import dev.inlay.component.reload.HotReload;
import dev.inlay.component.reload.ManifestSource;
import dev.inlay.component.reload.ReloadListener;
import dev.inlay.health.Readiness;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.metrics.DaprMetrics;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.peer.ServiceAddresses;
import dev.inlay.resiliency.PolicyListener;
import dev.inlay.telemetry.ObservedTelemetry;
import dev.inlay.telemetry.Telemetry;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import reactor.netty.resources.LoopResources;

/** Creates runtimes. */
public final class InlayRuntimes {

    private InlayRuntimes() {}

    /** Creates a builder. */
    public static Builder builder(RuntimeOptions options) {
        return new Builder(options);
    }

    /** Builds a runtime. Not thread-safe. */
    public static final class Builder {

        final RuntimeOptions options;
        TimeSource time = TimeSource.system();
        JsonCodec codec = JsonCodec.standard();
        ObservationRegistry observations = ObservationRegistry.NOOP;
        Propagator propagator = Propagator.NOOP;

        @Nullable MeterRegistry meters;

        @Nullable CircuitBreakerRegistry circuitBreakers;

        @Nullable RetryRegistry retries;

        @Nullable TimeLimiterRegistry timeLimiters;

        @Nullable Telemetry telemetry;

        Supplier<RuntimeMetadata.@Nullable AppConnection> appConnection = () -> null;

        @Nullable DaprMetrics metrics;

        @Nullable LoopResources loops;

        List<ComponentFactory> factories = List.of();
        UnaryOperator<ComponentFactory> factoryDecorator = UnaryOperator.identity();
        final List<ComponentManifest> components = new ArrayList<>();
        final List<ComponentManifest> defaults = new ArrayList<>();

        @Nullable ComponentManifest nameResolver;

        boolean speaksHttp = true;
        Set<InitEndpoint> disabledInitEndpoints = Set.of();

        @Nullable ReloadListener reloadListener;

        @Nullable ManifestSource source;

        @Nullable Manifests manifests;

        PeerCredentials credentials = PeerCredentials.plaintext();
        ServiceAddresses placement = ServiceAddresses.LOCAL;
        ServiceAddresses scheduler = ServiceAddresses.LOCAL;

        @Nullable String schedulerFile;

        @Nullable ClusterSettings cluster;

        private boolean leavesCluster;

        boolean probesForSecondInstance = true;
        boolean opensPortWhenNeeded;
        boolean defersDefaultComponents;
        Level stepLevel = Level.INFO;
        Duration placementTimeout = Duration.ofSeconds(30);

        @Nullable String defaultActorStore;

        Keyring keys = Keyring.NONE;
        boolean encryptsEvents;

        Readiness readiness = new Readiness();
        Duration reloadPeriod = HotReload.DEFAULT_PERIOD;
        String defaultStore = "statestore";
        private @Nullable List<BuildingBlock<?>> blocks;
        UnaryOperator<@Nullable String> environment = System::getenv;

        private Builder(RuntimeOptions options) {
            this.options = options;
        }

        /**
         * Replaces the system's clock and scheduler, for a test. The runtime then expects no second instance, and takes no lease for its
         * jobs and actors, so that the test finds neither the timers nor the writes of that lease.
         */
        public Builder time(TimeSource source) {
            time = source;
            return withoutSecondInstanceProbe();
        }

        /** The event loops to use, also for connections to Redis; the caller closes them. By default the runtime has its own. */
        public Builder eventLoops(LoopResources eventLoops) {
            loops = eventLoops;
            return this;
        }

        /** Converts values to and from JSON. */
        public Builder codec(JsonCodec json) {
            codec = json;
            return this;
        }

        /** Receives the runtime's observations; none by default. */
        public Builder observations(ObservationRegistry registry) {
            observations = registry;
            return this;
        }

        /** Receives the runtime's counters and gauges, such as those of workflows and dead letters; none by default. */
        public Builder meters(MeterRegistry registry) {
            meters = registry;
            return this;
        }

        /** The connection to the application, for the metadata API. */
        public Builder appConnection(RuntimeMetadata.AppConnection connection) {
            return appConnection(() -> connection);
        }

        /** The connection to the application, for the metadata API; null as long as it is not known. */
        public Builder appConnection(Supplier<RuntimeMetadata.@Nullable AppConnection> connection) {
            appConnection = connection;
            return this;
        }

        /** Records Dapr's metrics; none by default. */
        @InternalApi
        public Builder metrics(@Nullable DaprMetrics daprMetrics) {
            metrics = daprMetrics;
            return this;
        }

        /** Replaces the telemetry that {@link #observations} would create. */
        @InternalApi
        public Builder telemetry(Telemetry replacement) {
            telemetry = replacement;
            return this;
        }

        /** Propagates traces in headers; by default they are not propagated. */
        public Builder propagator(Propagator tracePropagator) {
            propagator = tracePropagator;
            return this;
        }

        /** The registry for the circuit breakers of Resiliency manifests. */
        public Builder circuitBreakers(CircuitBreakerRegistry registry) {
            circuitBreakers = registry;
            return this;
        }

        /** The registry for the retries of Resiliency manifests. */
        public Builder retries(RetryRegistry registry) {
            retries = registry;
            return this;
        }

        /** The registry for the timeouts of Resiliency manifests. */
        public Builder timeLimiters(TimeLimiterRegistry registry) {
            timeLimiters = registry;
            return this;
        }

        /** Factories that replace those on the class path with the same type and version. */
        public Builder factories(List<ComponentFactory> replacements) {
            factories = List.copyOf(replacements);
            return this;
        }

        /** Wraps the factory of each component, wherever it comes from. */
        @InternalApi
        public Builder factoryDecorator(UnaryOperator<ComponentFactory> decorator) {
            factoryDecorator = decorator;
            return this;
        }

        /** Adds a component that is not defined in a manifest. */
        public Builder component(ComponentManifest component) {
            components.add(component);
            return this;
        }

        /** Adds a component that is used only if no other one has its name. */
        public Builder defaultComponent(ComponentManifest component) {
            defaults.add(component);
            return this;
        }

        /** The name resolver if no Configuration contains one. */
        public Builder defaultNameResolver(ComponentManifest resolver) {
            nameResolver = resolver;
            return this;
        }

        /** The component name of the store for {@link InlayRuntime#state()}; {@code statestore} by default. */
        public Builder defaultStore(String name) {
            defaultStore = name;
            return this;
        }

        /** Endpoints of the application that are not called at the start; none by default. */
        @InternalApi
        public Builder disabledInitEndpoints(Set<InitEndpoint> endpoints) {
            disabledInitEndpoints = Set.copyOf(endpoints);
            return this;
        }

        /** The application's protocol; HTTP by default. Access control compares paths and verbs accordingly. */
        @InternalApi
        public Builder appProtocol(AppOptions.Protocol protocol) {
            speaksHttp = protocol != AppOptions.Protocol.GRPC && protocol != AppOptions.Protocol.GRPCS;
            return this;
        }

        /**
         * Enables hot reload, unless a Configuration disables the feature {@code HotReload}. It is disabled by default.
         *
         * @param listener is notified of changes that cannot be applied at runtime
         * @param period the time between full comparisons; changes in folders are detected immediately
         */
        @InternalApi
        public Builder hotReload(ReloadListener listener, Duration period) {
            reloadListener = listener;
            reloadPeriod = period;
            return this;
        }

        /**
         * Replaces the paths in the options as the source of manifests.
         *
         * @param initial the current manifests of this source
         */
        @InternalApi
        public Builder manifests(ManifestSource manifestSource, Manifests initial) {
            source = manifestSource;
            manifests = initial;
            return this;
        }

        /** How connections between instances are secured; plaintext by default. */
        @InternalApi
        public Builder credentials(PeerCredentials peerCredentials) {
            credentials = peerCredentials;
            return this;
        }

        /** Who places actors; by default they are all in this process. */
        @InternalApi
        public Builder placement(ServiceAddresses service) {
            placement = service;
            return this;
        }

        /** Forms a cluster through a database, which takes the place of {@link #credentials}, {@link #placement} and {@link #scheduler}. */
        @InternalApi
        public Builder cluster(ClusterSettings settings) {
            cluster = settings;
            return this;
        }

        /**
         * Whether the runtime only takes its jobs and reminders out of the {@link #cluster}, and is no member. With the address of a
         * {@link #scheduler}, it always does.
         */
        @InternalApi
        public Builder leaveCluster(boolean leaves) {
            leavesCluster = leaves;
            return this;
        }

        boolean isClusterMember() {
            return cluster != null && !leavesCluster && scheduler.mode() != ServiceAddresses.Mode.REMOTE;
        }

        /** Expects no second instance, and takes no lease for jobs and actors, as in the tests of an application. */
        @InternalApi
        public Builder withoutSecondInstanceProbe() {
            probesForSecondInstance = false;
            return this;
        }

        /**
         * Keeps the port for other instances closed until it is needed, and starts Netty, gRPC and the keys of a cluster only for the port
         * or for the first call of another instance. A member of a cluster needs the port when it has actors or workflows, or when another
         * application is a member. An instance without a cluster never does. Has no effect with a control plane, or if a Configuration
         * names a name resolver.
         *
         * @return this builder
         */
        public Builder openPortWhenNeeded() {
            opensPortWhenNeeded = true;
            return this;
        }

        /**
         * Initializes the {@linkplain #defaultComponent default} broker and lock store on their first use, and the name resolver as well
         * if {@linkplain #openPortWhenNeeded the port may stay closed}. Their faults then fail that use instead of the start.
         *
         * @return this builder
         */
        public Builder deferDefaultComponents() {
            defersDefaultComponents = true;
            return this;
        }

        /**
         * Logs the steps of a successful start, such as each component that has become ready, at the level DEBUG instead of INFO.
         *
         * @return this builder
         */
        public Builder startQuietly() {
            stepLevel = Level.DEBUG;
            return this;
        }

        /** How long a step of a change of placement may take; 30 seconds by default. */
        public Builder placementTimeout(Duration timeout) {
            placementTimeout = timeout;
            return this;
        }

        /** The component name of the state store for actors if no manifest names one; none by default. */
        public Builder defaultActorStore(String name) {
            defaultActorStore = name;
            return this;
        }

        /**
         * The keys of the application, for all state stores whose manifests have none, and for its jobs, outbox and dead letters.
         *
         * @param withEvents whether they apply to all events of the default broker, too
         */
        @InternalApi
        public Builder encryption(Keyring keyring, boolean withEvents) {
            keys = keyring;
            encryptsEvents = withEvents && keyring.encrypts();
            return this;
        }

        /** Who keeps jobs and reminders; by default the runtime, in the state store for actors. */
        @InternalApi
        public Builder scheduler(ServiceAddresses service) {
            scheduler = service;
            return this;
        }

        /** Receives the readiness of the runtime's parts. Can be shared with other parts of the process. */
        @InternalApi
        public Builder readiness(Readiness shared) {
            readiness = shared;
            return this;
        }

        /**
         * The database of the scheduler, if that is the one of {@code inlay run}. A later start without a scheduler takes the jobs from
         * there.
         */
        @InternalApi
        public Builder schedulerFile(@Nullable String path) {
            schedulerFile = path;
            return this;
        }

        /** Reads environment variables; by default those of the process. */
        public Builder environment(UnaryOperator<@Nullable String> variables) {
            environment = variables;
            return this;
        }

        /** Always returns the same objects, because settings are stored by object. */
        List<BuildingBlock<?>> blocks() {
            if (blocks == null) {
                blocks = BuildingBlocks.all(defaultStore);
            }
            return blocks;
        }

        ManifestSource manifestSource() {
            ManifestSource chosen = source;
            if (chosen == null) {
                chosen = folders();
                source = chosen;
            }
            return chosen;
        }

        private FolderSource folders() {
            return new FolderSource(options.app(), options.resourcesPaths(), options.configPaths(), time);
        }

        /** The given manifests. Otherwise reads them from files, which blocks. */
        Manifests initialManifests() {
            if (manifests != null) {
                return manifests;
            }
            FolderSource folders = folders();
            source = folders;
            return folders.readAll();
        }

        InitListener initListener() {
            return metrics == null ? InitListener.NONE : metrics.components();
        }

        PolicyListener policyListener() {
            return metrics == null ? PolicyListener.none() : metrics.policies();
        }

        Telemetry effectiveTelemetry() {
            Telemetry chosen = telemetry == null ? observedTelemetry() : telemetry;
            return metrics == null ? chosen : metrics.telemetry(chosen);
        }

        private Telemetry observedTelemetry() {
            return meters == null
                    ? ObservedTelemetry.of(observations, propagator)
                    : ObservedTelemetry.of(observations, propagator, meters);
        }

        /**
         * Validates as {@link #build} does, and creates nothing.
         *
         * @throws dev.inlay.component.InvalidManifestException with all faults
         */
        @InternalApi
        public void validate() {
            StartManifests unused = new StartManifests(this, initialManifests());
        }

        /**
         * Reads and validates all manifests. Blocks, so it must not be called on an event loop.
         *
         * @throws dev.inlay.component.InvalidManifestException with all faults
         */
        public InlayRuntime build() {
            return DefaultInlayRuntime.of(this);
        }
    }
}
