package dev.inlay.spring.internal.cluster;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.component.PostgresUrl;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.state.InProcessStores;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.FormerStore;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import dev.inlay.spring.internal.modules.ModuleCheck;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.spring.internal.store.ApplicationMySql;
import dev.inlay.spring.internal.store.ApplicationPostgres;
import dev.inlay.spring.internal.store.FormerStores;
import dev.inlay.spring.internal.store.LocalFiles;
import dev.inlay.spring.internal.store.StoreChoice;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** Applies {@code inlay.cluster} to the runtime, and refuses settings with which instances could not work together. */
public final class ClusterConfigurer {

    /** A shorter lease would end in an ordinary pause of the garbage collector or the database. */
    private static final Duration MIN_LEASE = Duration.ofSeconds(1);

    private static final List<String> SERVER_FIELDS = List.of("connectionString", "url", "host", "hostaddr");

    private final InlayProperties properties;
    private final AppIdentity app;
    private final ApplicationContext context;
    private final RuntimePropertiesMapper mapper;
    private final ClusterComponents components;
    private final List<ComponentManifest> configured;
    private final StoreChoice choice;

    public ClusterConfigurer(
            Store store, StoreChoice choice, InlayProperties properties, AppIdentity app, ApplicationContext context) {
        this.choice = choice;
        this.properties = properties;
        this.app = app;
        this.context = context;
        this.mapper = new RuntimePropertiesMapper(properties, context.getEnvironment(), choice);
        this.components = new ClusterComponents(store, properties);
        this.configured = mapper.configuredComponents(app);
    }

    /**
     * @param factories those that are beans
     * @throws InvalidConfigurationPropertyValueException with cause and cure
     */
    public void configure(RuntimeBuilder builder, List<ComponentFactory> factories) {
        InlayProperties.Cluster settings = properties.cluster();
        if (settings.lease().compareTo(MIN_LEASE) < 0) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.cluster.lease",
                    settings.lease().toMillis() + "ms",
                    "The lease must be at least 1s, or instances would lose their actors in short pauses. A number without a"
                            + " unit counts milliseconds.");
        }
        ComponentManifest cluster = components.cluster();
        boolean hasLibrary =
                factories.stream().anyMatch(factory -> factory.type().equals(cluster.type()));
        switch (components.store()) {
            case POSTGRESQL -> checkPostgres(hasLibrary);
            case MYSQL -> checkMySql(hasLibrary);
            case REDIS -> checkRedis(hasLibrary);
            case NONE -> throw new IllegalStateException("there is no cluster");
        }
        if (mapper.isClusterMember()) {
            checkActorStore();
        }
        String bundle = settings.sslBundle();
        BundleKeys keys = StringUtils.hasText(bundle)
                ? BundleKeys.of(
                        bundle, context.getBeanProvider(SslBundles.class).getIfAvailable())
                : null;
        builder.cluster(new ClusterSettings(cluster, settings.lease(), keys, mapper.isClusterClient(), calls()))
                .leaveCluster(!mapper.isClusterMember());
        builder.defaultComponent(components.stateStore()).defaultComponent(components.lockStore());
        if (!choice.isAutomatic() || !Boolean.TRUE.equals(properties.pubsub().embedded())) {
            builder.defaultComponent(components.broker());
        }
    }

    private ClusterSettings.Calls calls() {
        InlayProperties.Cluster.Calls chosen = properties.cluster().calls();
        boolean isRedis = components.store() == Store.REDIS;
        if (!ModuleCheck.HAS_NETWORK) {
            return ClusterSettings.Calls.DATABASE;
        } else if (chosen == null) {
            return isRedis ? ClusterSettings.Calls.NETWORK : ClusterSettings.Calls.AUTO;
        }
        if (isRedis && chosen != InlayProperties.Cluster.Calls.NETWORK) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.cluster.calls",
                    chosen.name().toLowerCase(Locale.ROOT),
                    "Calls cannot go through Redis, so its instances need a network between them. Remove this property, or set"
                            + " inlay.cluster.store to postgresql or mysql.");
        }
        return ClusterSettings.Calls.valueOf(chosen.name());
    }

    private void checkPostgres(boolean hasLibrary) {
        if (!hasLibrary) {
            throw invalid(
                    "The components for PostgreSQL are missing. Add the dependency dev.inlay:inlay-component-postgres.");
        }
        if (SERVER_FIELDS.stream().anyMatch(this::hasField)) {
            return;
        }
        ApplicationPostgres database = context.getBean(ApplicationPostgres.class);
        String own = "inlay.cluster.metadata.connectionString as postgres://<user>:<password>@<host>/<database>.";
        try {
            if (database.source() != null || database.connectionString() != null) {
                return;
            }
        } catch (InvalidComponentException e) {
            throw invalid("The cluster cannot use the application's database: " + e.getMessage() + ". Set " + own);
        }
        String other = database.otherDatabase();
        throw invalid(
                other == null
                        ? "The application has no PostgreSQL. Set spring.datasource.url as jdbc:postgresql://<host>/<database>,"
                                + " or spring.r2dbc.url, or declare a DataSource bean, or set " + own
                        : "The URL of the application's database begins with '" + other + "', not with "
                                + PostgresUrl.JDBC + (SqlProduct.MYSQL.hasUrl(other) ? ". Use mysql" : ". Use redis")
                                + ", or name a PostgreSQL in " + own);
    }

    private void checkMySql(boolean hasLibrary) {
        if (!hasLibrary) {
            throw invalid("The components for MySQL are missing. Add the dependency dev.inlay:inlay-component-mysql.");
        }
        String own = "inlay.cluster.metadata.connectionString as <user>:<password>@tcp(<host>:3306)/<database>.";
        try {
            if (hasField("connectionString")
                    || context.getBean(ApplicationMySql.class).source() != null) {
                return;
            }
        } catch (InvalidComponentException e) {
            throw invalid("The cluster cannot use the application's database: " + e.getMessage() + ". Set " + own);
        }
        throw invalid("The application has no DataSource for MySQL or MariaDB. Add spring-boot-starter-jdbc and set"
                + " spring.datasource.url as jdbc:mysql://<host>/<database> or jdbc:mariadb://<host>/<database>, or set "
                + own);
    }

    private void checkRedis(boolean hasLibrary) {
        if (!hasLibrary) {
            throw invalid("The components for Redis are missing. Add the dependency dev.inlay:inlay-component-redis.");
        }
        if (!hasField("redisHost") && !hasRedis()) {
            throw invalid(
                    "The application has no Redis. Set spring.data.redis.host, or inlay.cluster.metadata.redisHost as"
                            + " <host>:<port>.");
        }
    }

    private boolean hasField(String name) {
        return properties.cluster().metadata().keySet().stream().anyMatch(name::equalsIgnoreCase);
    }

    private boolean hasRedis() {
        return context.containsBean("inlayRedisClusterStoreFactory")
                && context.getBeanProvider(RedisConnectionSettings.class).getIfUnique() != null;
    }

    /** An actor that moves to another instance would not find its state there. */
    private void checkActorStore() {
        ComponentManifest store = mapper.actorStore(configured);
        if (store == null && mapper.hasStatePath()) {
            throw invalid(
                    "inlay.state.path keeps the state of actors in a local file, which other instances cannot use. Set"
                            + " inlay.cluster.move-from=file to move its content into the database of the cluster, or remove that property"
                            + " to start without it.");
        }
        if (store != null && InProcessStores.has(store.type())) {
            throw invalid("The store for actors, '" + store.name() + "', is a " + store.type()
                    + ", which other instances cannot use. Remove that component or make it a state."
                    + components.database() + "; its content is not copied.");
        }
    }

    private RuntimeException invalid(String reason) {
        return choice.isAutomatic()
                ? new DataLocationException(
                        "Inlay keeps its data in the application's database, but cannot use it.",
                        reason + "\n" + StoreChoice.NO_CLUSTER)
                : new InvalidConfigurationPropertyValueException("inlay.cluster.store", components.database(), reason);
    }

    /** Moves the data of the former default stores into the cluster, or refuses to start beside it. Blocks. */
    public void takeOverData(InlayRuntime runtime, List<ComponentFactory> factories) {
        String inRedis = properties.state().defaultStore() + " (state.redis";
        boolean isStateInRedis = runtime.components().stream()
                .anyMatch(status -> status.displayName().startsWith(inRedis));
        FormerStores former = new FormerStores(
                properties,
                new LocalFiles(properties, mapper, app),
                app,
                mapper.isDefaultUsed(components.stateStore(), runtime),
                mapper.isDefaultUsed(components.broker(), runtime));
        ClusterMove move = new ClusterMove(former, components, keptStore(), factories);
        InlayProperties.Cluster.Source from = mapper.moveFrom();
        if (from != null) {
            move.run(from, hasRedis(), isStateInRedis);
            return;
        }
        Set<FormerStore> ignored = properties.cluster().ignoreDataIn();
        if (!ignored.contains(FormerStore.REDIS)
                && hasRedis()
                && (components.store() != Store.REDIS || hasField("redisHost"))) {
            move.requireEmptyRedis(choice, mapper.isClusterMember());
        }
        if (!ignored.contains(FormerStore.FILE)) {
            if (choice.isAutomatic()) {
                move.requireNoSharedTopics(choice.use());
            }
            move.takeOverFiles(mapper.isClusterMember(), choice.isDevelopment());
        }
    }

    /** The configured store for actors, followed by the secret stores. Empty if it, or its secret store, is only declared in code. */
    private List<ComponentManifest> keptStore() {
        List<ComponentManifest> own = configured.stream()
                .filter(each -> each.scopes().isEmpty() || each.scopes().contains(app.appId()))
                .toList();
        ComponentManifest store = mapper.actorStore(own);
        if (store == null) {
            return List.of();
        }
        if (store.secretStore().isEmpty()) {
            return List.of(store);
        }
        return own.stream().anyMatch(each -> each.name().equals(store.secretStore()))
                ? Stream.concat(Stream.of(store), own.stream().filter(ComponentManifest::isSecretStore))
                        .toList()
                : List.of();
    }
}
