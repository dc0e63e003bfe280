package dev.inlay.spring.internal.runtime;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.lock.LazyLockStore;
import dev.inlay.internal.lock.LockBlock;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.state.InProcessStores;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.StartProperties;
import dev.inlay.spring.internal.cluster.ClusterMove;
import dev.inlay.spring.internal.start.Deployment;
import dev.inlay.spring.internal.store.StorageUse;
import dev.inlay.spring.internal.store.StoreChoice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Maps {@link InlayProperties} to the options and components of the runtime, and provides the default state store and
 * name resolver for applications that configure none.
 */
public final class RuntimePropertiesMapper {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String SQLITE_NAME_RESOLVER = "nameresolution.sqlite";

    /** As {@code dapr init} names it. */
    public static final String DEFAULT_BROKER = "pubsub";

    /** The value of {@code inlay.host-address} that detects the address of this host in its network. */
    private static final String DETECT_ADDRESS = "auto";

    /** Long enough to open a local file on a machine under heavy load. */
    private static final Duration FILE_INIT_TIMEOUT = Duration.ofSeconds(30);

    /** Dapr's default. Used where Dapr's other ports are open as well, and in a cluster, whose Services refer to it. */
    private static final int DAPR_INTERNAL_GRPC_PORT = 50002;

    private final InlayProperties properties;
    private final Environment environment;

    private final StoreChoice choice;

    /** For what does not depend on the application's beans. */
    public RuntimePropertiesMapper(InlayProperties properties, Environment environment) {
        this(properties, environment, new StoreChoice(properties, Deployment.of(environment, null)));
    }

    public RuntimePropertiesMapper(InlayProperties properties, Environment environment, StoreChoice choice) {
        this.choice = choice;
        this.properties = properties;
        this.environment = environment;
    }

    /** Returns the options of the runtime, without components. */
    public RuntimeOptions runtimeOptions(AppIdentity app) {
        return RuntimeOptions.of(app.appId())
                .withNamespace(app.namespace())
                .withHostAddress(hostAddress())
                .withInternalGrpcPort(internalGrpcPort())
                .withResourcesPaths(paths(properties.resourcesPaths()))
                .withConfigPaths(paths(properties.configPaths()))
                .withMaxBodySize(Math.toIntExact(properties.maxBodySize().toBytes()))
                .withGracePeriod(properties.shutdownGrace());
    }

    private static List<Path> paths(List<String> files) {
        return files.stream().map(Path::of).toList();
    }

    /**
     * Returns a builder with the options and the components of the properties.
     *
     * @param factories component factories that the application defines as beans
     */
    RuntimeBuilder runtimeBuilder(AppIdentity app, List<ComponentFactory> factories) {
        RuntimeBuilder builder = new RuntimeBuilder(runtimeOptions(app))
                .defaultStore(properties.state().defaultStore())
                .defaultActorStore(properties.state().defaultStore())
                .encryption(
                        ApplicationKeys.of(properties.encryption()),
                        properties.encryption().events());
        // With Dapr's API, no bean shows what is used.
        if (properties.start().components() == StartProperties.Components.WHEN_NEEDED
                && !properties.isolated()
                && !properties.api().enabled()) {
            builder.deferDefaultComponents();
        }
        if (properties.start().log() == StartProperties.Log.SUMMARY) {
            builder.startQuietly();
        }
        if (hasNameResolver() || !isClusterMember()) {
            builder.defaultNameResolver(nameResolver());
        }
        properties.components().forEach((name, component) -> builder.component(manifest(name, component)));
        builder.factories(Stream.concat(Stream.of(new NoOpNameResolverFactory()), factories.stream())
                .toList());
        if (!properties.isolated()) {
            builder.placement(service(properties.actors().placementAddress()))
                    .scheduler(service(properties.actors().schedulerAddress()))
                    .schedulerFile(environment.getProperty("INLAY_RUN_SCHEDULER_FILE"));
        }
        if (properties.isolated()) {
            builder.withoutSecondInstanceProbe();
            builder.defaultComponent(inMemory(
                    properties.state().defaultStore(),
                    "state.in-memory",
                    properties.state().metadata()));
            builder.defaultComponent(inMemory(DEFAULT_BROKER, "pubsub.in-memory", Map.of()));
            builder.defaultComponent(inMemory(LockBlock.DEFAULT_STORE, "lock.in-memory", Map.of()));
        } else if (hasStatePath()) {
            // The first default component wins, so an explicit path takes precedence over the application's Redis.
            builder.defaultComponent(embeddedStore(app));
        }
        return builder;
    }

    /** Refuses the properties that only a member of a cluster can have. */
    void checkClusterProperties() {
        String cure =
                " The application needs a DataSource for PostgreSQL, MySQL or MariaDB, or inlay.cluster.store, and neither"
                        + " inlay.cluster.member=false nor a control plane. Otherwise remove this property.";
        if (isClusterClient() && !isClusterMember()) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.cluster.role", "client", "A client needs a cluster that does its work." + cure);
        }
        InlayProperties.Cluster.Source moveFrom = moveFrom();
        if (moveFrom != null && !isClusterMember()) {
            throw ClusterMove.invalid(moveFrom, "Only a member moves data into its cluster." + cure);
        }
    }

    /**
     * Whether the network is left to its first use. An application that says how or where it is to be called expects calls.
     *
     * @param hasActors whether it has classes of actors or workflows. In a cluster, the network then starts beside the other beans.
     */
    boolean opensPortWhenNeeded(boolean hasActors) {
        boolean expectsCalls = (hasActors && isClusterMember() && !isClusterClient())
                || properties.api().enabled()
                || properties.kubernetes().enabled()
                || properties.internalGrpcPort() != null
                || properties.hostAddress() != null
                || hasNameResolver()
                || StringUtils.hasText(properties.cluster().sslBundle())
                || (properties.invoke().serve() && environment.containsProperty("inlay.invoke.serve"))
                || environment.containsProperty("DAPR_INTERNAL_GRPC_PORT")
                || environment.containsProperty("DAPR_HOST_IP");
        return properties.start().effectivePort(isClusterMember()) == StartProperties.Port.WHEN_NEEDED && !expectsCalls;
    }

    /** Whether the properties ask for a certain file as the default store. */
    public boolean hasStatePath() {
        return properties.state().path() != null
                && !Boolean.FALSE.equals(properties.state().embedded())
                && !movesFiles();
    }

    boolean movesFiles() {
        return moveFrom() == InlayProperties.Cluster.Source.FILE
                || moveFrom() == InlayProperties.Cluster.Source.EACH_FILE;
    }

    /** Whether the properties keep the state in a local file, so that the application forms no cluster by itself. */
    public boolean hasChosenFiles() {
        return hasStatePath() || (Boolean.TRUE.equals(properties.state().embedded()) && !movesFiles());
    }

    /** Whether the configured store for actors is a local file or in memory. */
    public boolean hasLocalActorStore(AppIdentity app) {
        ComponentManifest store = actorStore(configuredComponents(app));
        return store != null && InProcessStores.has(store.type());
    }

    /** The store for actors and jobs among these components; null if the default store is. */
    public @Nullable ComponentManifest actorStore(List<ComponentManifest> among) {
        String name = properties.state().defaultStore();
        return among.stream()
                .filter(RuntimePropertiesMapper::isActorStore)
                .findFirst()
                .or(() ->
                        among.stream().filter(each -> each.name().equals(name)).findFirst())
                .orElse(null);
    }

    private static boolean isActorStore(ComponentManifest component) {
        return component.metadata().stream()
                .anyMatch(item -> item instanceof MetadataItem.Value field
                        && field.name().equalsIgnoreCase("actorStateStore")
                        && ComponentMetadata.isTrue(field.value()));
    }

    /** The value of {@code inlay.cluster.move-from}; null if there is none, or if the application is isolated. */
    public InlayProperties.Cluster.@Nullable Source moveFrom() {
        return properties.isolated() ? null : properties.cluster().moveFrom();
    }

    /** Whether instances find each other through their database. A control plane takes precedence. */
    public boolean isClusterMember() {
        return choice.cluster() != null && properties.cluster().member() && !hasControlPlane();
    }

    public boolean hasControlPlane() {
        return properties.kubernetes().enabled()
                || service(properties.actors().placementAddress()).mode() == ServiceAddresses.Mode.REMOTE
                || service(properties.actors().schedulerAddress()).mode() == ServiceAddresses.Mode.REMOTE;
    }

    /** Whether the instance is to host nothing. An isolated one has nobody else to do its work. */
    public boolean isClusterClient() {
        return properties.cluster().role() == InlayProperties.Cluster.Role.CLIENT && !properties.isolated();
    }

    /** Whether an actor can be in another instance. */
    boolean sharesActors() {
        return isClusterMember()
                || (!properties.isolated()
                        && StringUtils.hasText(properties.actors().placementAddress()));
    }

    /** In Kubernetes, instances that each do the work of the service themselves would disagree. */
    private ServiceAddresses service(@Nullable String address) {
        if (StringUtils.hasText(address)) {
            return ServiceAddresses.parse(address);
        }
        return properties.kubernetes().enabled() ? ServiceAddresses.NONE : ServiceAddresses.LOCAL;
    }

    /** The components of the properties and of the manifest files. */
    public List<ComponentManifest> configuredComponents(AppIdentity app) {
        List<ComponentManifest> all = new ArrayList<>(
                ComponentResources.allOf(Manifests.read(app, paths(properties.resourcesPaths()), List.of())
                        .resources()));
        properties.components().forEach((name, component) -> all.add(manifest(name, component)));
        return all;
    }

    /** Whether the runtime has this default component, and not a configured one of the same name and type. */
    public boolean isDefaultUsed(ComponentManifest byDefault, InlayRuntime runtime) {
        return runtime.components().stream()
                        .anyMatch(status -> status.displayName().equals(byDefault.displayName()))
                && configuredComponents(runtime.app()).stream()
                        .noneMatch(each -> each.name().equals(byDefault.name()));
    }

    /** What the application stores without code of its own. */
    public Set<StorageUse.Kind> configuredUse(AppIdentity app) {
        Set<StorageUse.Kind> kinds = EnumSet.noneOf(StorageUse.Kind.class);
        if (properties.api().enabled()) {
            kinds.add(StorageUse.Kind.UNKNOWN);
        }
        Manifests manifests = Manifests.read(app, paths(properties.resourcesPaths()), List.of());
        if (!manifests.resources(ResourceKind.SUBSCRIPTION).isEmpty()) {
            kinds.add(StorageUse.Kind.EVENTS);
        }
        return kinds;
    }

    private ComponentManifest manifest(String name, InlayProperties.Component component) {
        String property = "inlay.components." + name;
        if (component.type() == null) {
            throw new InvalidConfigurationPropertyValueException(
                    property + ".type", null, "A component requires a type, such as state.redis.");
        }
        Map<String, String> metadata = component.type().matches("(?i)state\\.postgres(ql)?")
                ? withTableNames(component.metadata(), properties)
                : component.metadata();
        return ComponentManifest.of(name, component.type(), component.version(), metadata, ResourceSource.of(property))
                .withScopes(component.scopes())
                .withIgnoreErrors(component.ignoreErrors())
                .withInitTimeout(component.initTimeout());
    }

    /** Applies {@code inlay.state.prefix-new-tables} to the metadata of a state store in PostgreSQL. */
    public static Map<String, String> withTableNames(Map<String, String> metadata, InlayProperties properties) {
        Map<String, String> complete = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        complete.putAll(metadata);
        if (!properties.state().prefixNewTables() || complete.containsKey("metadataTableName")) {
            return metadata;
        }
        complete.putIfAbsent("prefixNewTables", "true");
        return complete;
    }

    /** Whether a local file is the last default store. */
    boolean isEmbeddedStoreEnabled() {
        Boolean configured = properties.state().embedded();
        return configured == null ? choice.allowsFiles() || properties.state().path() != null : configured;
    }

    /** A file for state serves a single pod, but events and locks are meant to reach other pods. */
    private boolean isOnKubernetes() {
        return properties.kubernetes().enabled()
                || (CloudPlatform.KUBERNETES.isActive(environment) && !choice.isDevelopment());
    }

    private static ComponentManifest inMemory(String name, String type, Map<String, String> metadata) {
        return ComponentManifest.of(name, type, "v1", metadata, ResourceSource.of("the default of inlay.isolated"));
    }

    /** Returns the store that keeps state in a local SQLite file. It is optional unless its path is configured. */
    public ComponentManifest embeddedStore(AppIdentity app) {
        String configured = properties.state().path();
        return sqliteComponent(
                        properties.state().defaultStore(),
                        "state.sqlite",
                        stateFile(app),
                        "inlay.state.path",
                        properties.state().metadata())
                .withIgnoreErrors(configured == null);
    }

    /** The configured file for the state of an application, or else the default. */
    public Path stateFile(AppIdentity app) {
        String configured = properties.state().path();
        return configured == null ? stateFile(app.appId()) : Path.of(configured).toAbsolutePath();
    }

    /** The default file for the state of an application. */
    public Path stateFile(String appId) {
        return dataFolder().resolve("state").resolve(appId + ".db");
    }

    /** Whether events go through a local file by default. */
    public boolean isEmbeddedBrokerEnabled() {
        Boolean configured = properties.pubsub().embedded();
        boolean byDefault = choice.allowsFiles() || (hasChosenFiles() && !isOnKubernetes());
        return !properties.isolated() && (configured == null ? byDefault : configured);
    }

    /** Returns the broker through which the applications of a user reach each other. */
    ComponentManifest embeddedBroker() {
        return sqliteComponent(DEFAULT_BROKER, "pubsub.sqlite", eventFile(), "pubsub", Map.of())
                .withIgnoreErrors(true);
    }

    /** The default file for the events of all applications. */
    public Path eventFile() {
        return dataFolder().resolve("events.db");
    }

    /** Whether locks are in a local file by default. */
    boolean isEmbeddedLockStoreEnabled() {
        return isEmbeddedStoreEnabled() && !isOnKubernetes();
    }

    /** Returns the lock store that the applications of a user share. */
    ComponentManifest embeddedLockStore() {
        return sqliteComponent(
                        LockBlock.DEFAULT_STORE,
                        "lock.sqlite",
                        dataFolder().resolve("locks.db"),
                        "locks, for this machine only",
                        Map.of(LazyLockStore.FIELD, "true"))
                .withIgnoreErrors(true);
    }

    /** Whether the properties configure a name resolver. */
    public boolean hasNameResolver() {
        InlayProperties.NameResolution configured = properties.nameResolution();
        return configured != null && configured.type() != null;
    }

    /**
     * Returns the configured name resolver, by default one with a registry file that all applications of a user share.
     */
    public ComponentManifest nameResolver() {
        if (properties.isolated()) {
            return noOpNameResolver();
        }
        InlayProperties.NameResolution configured = properties.nameResolution();
        if (configured == null || configured.type() == null) {
            return sqliteComponent(
                            SQLITE_NAME_RESOLVER,
                            SQLITE_NAME_RESOLVER,
                            registryFile(),
                            "inlay.name-resolution",
                            Map.of())
                    .withIgnoreErrors(true);
        }
        String type = "nameresolution." + configured.type();
        Map<String, String> configuration = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        configuration.putAll(configured.configuration());
        if (type.equals(SQLITE_NAME_RESOLVER)) {
            configuration.putIfAbsent("connectionString", registryFile().toString());
        }
        return ComponentManifest.of(
                type, type, configured.version(), configuration, ResourceSource.of("inlay.name-resolution"));
    }

    private static ComponentManifest noOpNameResolver() {
        return ComponentManifest.of(
                NoOpNameResolverFactory.TYPE,
                NoOpNameResolverFactory.TYPE,
                "v1",
                Map.of(),
                ResourceSource.of("the default of inlay.isolated"));
    }

    private static ComponentManifest sqliteComponent(
            String name, String type, Path file, String property, Map<String, String> otherMetadata) {
        Map<String, String> metadata = new TreeMap<>(otherMetadata);
        metadata.put("connectionString", file.toString());
        return ComponentManifest.of(
                        name, type, "v1", metadata, ResourceSource.of("the default of " + property + ", " + file))
                .withInitTimeout(FILE_INIT_TIMEOUT);
    }

    private Path registryFile() {
        return dataFolder().resolve("registry.db");
    }

    /** Prefers HOME over the system property user.home, as shells and the command line interface do. */
    public Path dataFolder() {
        String home = environment.getProperty("HOME");
        return Path.of(StringUtils.hasText(home) ? home : System.getProperty("user.home"), ".inlay");
    }

    /**
     * Returns the address to register, or null to let the runtime determine it. The runtime also listens on this
     * address, so by default no other machine can connect. Members of a cluster authenticate each other.
     */
    private @Nullable String hostAddress() {
        String configured = properties.hostAddress();
        if (configured != null) {
            return configured.equals(DETECT_ADDRESS) ? null : configured;
        }
        boolean isSetByVariable = environment.getProperty("DAPR_HOST_IP") != null;
        return isSetByVariable || properties.kubernetes().enabled() || isClusterMember() ? null : LOOPBACK;
    }

    private int internalGrpcPort() {
        if (properties.internalGrpcPort() != null) {
            return properties.internalGrpcPort();
        }
        boolean isFixed = properties.api().enabled() || properties.kubernetes().enabled();
        return environment.getProperty("DAPR_INTERNAL_GRPC_PORT", Integer.class, isFixed ? DAPR_INTERNAL_GRPC_PORT : 0);
    }
}
