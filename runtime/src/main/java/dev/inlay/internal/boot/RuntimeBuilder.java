package dev.inlay.internal.boot;

import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.app.InitEndpoint;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.RuntimeMetrics;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.component.InitListener;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.reload.FolderSource;
import dev.inlay.internal.component.reload.HotReload;
import dev.inlay.internal.component.reload.ManifestSource;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.resiliency.PolicyListener;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.metadata.RuntimeMetadata;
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

/** All settings of a runtime, with those that only the starter and the sidecar set. Not thread-safe. */
public final class RuntimeBuilder extends InlayRuntimes.Builder {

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

    @Nullable RuntimeMetrics metrics;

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

    private Network network = Network.find();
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

    /** The settings behind a builder that an application may have got, too. */
    public static RuntimeBuilder of(InlayRuntimes.Builder builder) {
        return (RuntimeBuilder) builder;
    }

    public RuntimeBuilder(RuntimeOptions options) {
        this.options = options;
    }

    @Override
    public RuntimeBuilder time(TimeSource source) {
        time = source;
        return withoutSecondInstanceProbe();
    }

    @Override
    public RuntimeBuilder codec(JsonCodec json) {
        codec = json;
        return this;
    }

    @Override
    public RuntimeBuilder observations(ObservationRegistry registry) {
        observations = registry;
        return this;
    }

    @Override
    public RuntimeBuilder meters(MeterRegistry registry) {
        meters = registry;
        return this;
    }

    @Override
    public RuntimeBuilder appConnection(RuntimeMetadata.AppConnection connection) {
        return appConnection(() -> connection);
    }

    @Override
    public RuntimeBuilder appConnection(Supplier<RuntimeMetadata.@Nullable AppConnection> connection) {
        appConnection = connection;
        return this;
    }

    /** Records Dapr's metrics; none by default. */
    public RuntimeBuilder metrics(@Nullable RuntimeMetrics daprMetrics) {
        metrics = daprMetrics;
        return this;
    }

    /** Replaces the telemetry that {@link #observations} would create. */
    public RuntimeBuilder telemetry(Telemetry replacement) {
        telemetry = replacement;
        return this;
    }

    @Override
    public RuntimeBuilder propagator(Propagator tracePropagator) {
        propagator = tracePropagator;
        return this;
    }

    @Override
    public RuntimeBuilder circuitBreakers(CircuitBreakerRegistry registry) {
        circuitBreakers = registry;
        return this;
    }

    @Override
    public RuntimeBuilder retries(RetryRegistry registry) {
        retries = registry;
        return this;
    }

    @Override
    public RuntimeBuilder timeLimiters(TimeLimiterRegistry registry) {
        timeLimiters = registry;
        return this;
    }

    @Override
    public RuntimeBuilder factories(List<ComponentFactory> replacements) {
        factories = List.copyOf(replacements);
        return this;
    }

    /** Wraps the factory of each component, wherever it comes from. */
    public RuntimeBuilder factoryDecorator(UnaryOperator<ComponentFactory> decorator) {
        factoryDecorator = decorator;
        return this;
    }

    @Override
    public RuntimeBuilder component(ComponentManifest component) {
        components.add(component);
        return this;
    }

    @Override
    public RuntimeBuilder defaultComponent(ComponentManifest component) {
        defaults.add(component);
        return this;
    }

    @Override
    public RuntimeBuilder defaultNameResolver(ComponentManifest resolver) {
        nameResolver = resolver;
        return this;
    }

    @Override
    public RuntimeBuilder defaultStore(String name) {
        defaultStore = name;
        return this;
    }

    /** Endpoints of the application that are not called at the start; none by default. */
    public RuntimeBuilder disabledInitEndpoints(Set<InitEndpoint> endpoints) {
        disabledInitEndpoints = Set.copyOf(endpoints);
        return this;
    }

    /** The application's protocol; HTTP by default. Access control compares paths and verbs accordingly. */
    public RuntimeBuilder appProtocol(AppOptions.Protocol protocol) {
        speaksHttp = protocol != AppOptions.Protocol.GRPC && protocol != AppOptions.Protocol.GRPCS;
        return this;
    }

    /**
     * Enables hot reload, unless a Configuration disables the feature {@code HotReload}. It is disabled by default.
     *
     * @param listener is notified of changes that cannot be applied at runtime
     * @param period the time between full comparisons; changes in folders are detected immediately
     */
    public RuntimeBuilder hotReload(ReloadListener listener, Duration period) {
        reloadListener = listener;
        reloadPeriod = period;
        return this;
    }

    /**
     * Replaces the paths in the options as the source of manifests.
     *
     * @param initial the current manifests of this source
     */
    public RuntimeBuilder manifests(ManifestSource manifestSource, Manifests initial) {
        source = manifestSource;
        manifests = initial;
        return this;
    }

    /** Replaces the network, to change its settings. */
    public RuntimeBuilder network(Network configured) {
        network = configured;
        return this;
    }

    public Network network() {
        return network;
    }

    /** Who places actors; by default they are all in this process. */
    public RuntimeBuilder placement(ServiceAddresses service) {
        placement = service;
        return this;
    }

    /** Forms a cluster through a database, which takes the place of the network's credentials, {@link #placement} and {@link #scheduler}. */
    public RuntimeBuilder cluster(ClusterSettings settings) {
        cluster = settings;
        return this;
    }

    /**
     * Whether the runtime only takes its jobs and reminders out of the {@link #cluster}, and is no member. With the address of a
     * {@link #scheduler}, it always does.
     */
    public RuntimeBuilder leaveCluster(boolean leaves) {
        leavesCluster = leaves;
        return this;
    }

    boolean isClusterMember() {
        return cluster != null && !leavesCluster && scheduler.mode() != ServiceAddresses.Mode.REMOTE;
    }

    /** Expects no second instance, and takes no lease for jobs and actors, as in the tests of an application. */
    public RuntimeBuilder withoutSecondInstanceProbe() {
        probesForSecondInstance = false;
        return this;
    }

    @Override
    public RuntimeBuilder openPortWhenNeeded() {
        opensPortWhenNeeded = true;
        return this;
    }

    @Override
    public RuntimeBuilder deferDefaultComponents() {
        defersDefaultComponents = true;
        return this;
    }

    @Override
    public RuntimeBuilder startQuietly() {
        stepLevel = Level.DEBUG;
        return this;
    }

    @Override
    public RuntimeBuilder placementTimeout(Duration timeout) {
        placementTimeout = timeout;
        return this;
    }

    @Override
    public RuntimeBuilder defaultActorStore(String name) {
        defaultActorStore = name;
        return this;
    }

    /**
     * The keys of the application, for all state stores whose manifests have none, and for its jobs, outbox and dead letters.
     *
     * @param withEvents whether they apply to all events of the default broker, too
     */
    public RuntimeBuilder encryption(Keyring keyring, boolean withEvents) {
        keys = keyring;
        encryptsEvents = withEvents && keyring.encrypts();
        return this;
    }

    /** Who keeps jobs and reminders; by default the runtime, in the state store for actors. */
    public RuntimeBuilder scheduler(ServiceAddresses service) {
        scheduler = service;
        return this;
    }

    /** Receives the readiness of the runtime's parts. Can be shared with other parts of the process. */
    public RuntimeBuilder readiness(Readiness shared) {
        readiness = shared;
        return this;
    }

    /**
     * The database of the scheduler, if that is the one of {@code inlay run}. A later start without a scheduler takes the jobs from
     * there.
     */
    public RuntimeBuilder schedulerFile(@Nullable String path) {
        schedulerFile = path;
        return this;
    }

    @Override
    public RuntimeBuilder environment(UnaryOperator<@Nullable String> variables) {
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
    public void validate() {
        StartManifests unused = new StartManifests(this, initialManifests());
    }

    @Override
    public ManagedRuntime build() {
        return DefaultInlayRuntime.of(this);
    }
}
