package dev.inlay.spring.autoconfigure;

import dev.inlay.InlayRuntime;
import dev.inlay.InlayRuntimes;
import dev.inlay.cluster.ClusterSettings;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.internal.PostgresUrl;
import dev.inlay.component.redis.RedisConnectionSettings;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import dev.inlay.state.internal.InProcessStores;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** Applies {@code inlay.cluster} to the runtime, and refuses settings with which instances could not work together. */
final class ClusterConfigurer {

    /** A shorter lease would end in an ordinary pause of the garbage collector or the database. */
    private static final Duration MIN_LEASE = Duration.ofSeconds(1);

    private static final List<String> SERVER_FIELDS = List.of("connectionString", "url", "host", "hostaddr");

    private final InlayProperties properties;
    private final AppIdentity app;
    private final ApplicationContext context;
    private final RuntimePropertiesMapper mapper;
    private final ClusterComponents components;
    private final List<ComponentManifest> configured;

    ClusterConfigurer(Store store, InlayProperties properties, AppIdentity app, ApplicationContext context) {
        this.properties = properties;
        this.app = app;
        this.context = context;
        this.mapper = new RuntimePropertiesMapper(properties, context.getEnvironment());
        this.components = new ClusterComponents(store, properties);
        this.configured = mapper.configuredComponents(app);
    }

    /**
     * @param factories those that are beans
     * @throws InvalidConfigurationPropertyValueException with cause and cure
     */
    void configure(InlayRuntimes.Builder builder, List<ComponentFactory> factories) {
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
        components.defaults().forEach(builder::defaultComponent);
    }

    private ClusterSettings.Calls calls() {
        InlayProperties.Cluster.Calls chosen = properties.cluster().calls();
        boolean isRedis = components.store() == Store.REDIS;
        if (chosen == null) {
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
            throw invalid("The client for Redis is missing. Add the dependency io.lettuce:lettuce-core.");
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
        ComponentManifest store = actorStore(configured);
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

    private @Nullable ComponentManifest actorStore(List<ComponentManifest> among) {
        String name = properties.state().defaultStore();
        return among.stream()
                .filter(ClusterConfigurer::isActorStore)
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

    private InvalidConfigurationPropertyValueException invalid(String reason) {
        return new InvalidConfigurationPropertyValueException("inlay.cluster.store", components.database(), reason);
    }

    /** Moves the data of the former default stores into the cluster, if the properties say so. Blocks. */
    void moveData(InlayRuntime runtime, List<ComponentFactory> factories) {
        InlayProperties.Cluster.Source from = mapper.moveFrom();
        if (from != null) {
            String inRedis = properties.state().defaultStore() + " (state.redis";
            boolean isStateInRedis = runtime.components().stream()
                    .anyMatch(status -> status.displayName().startsWith(inRedis));
            new ClusterMove(from, formerStores(runtime), components, keptStore(), factories)
                    .run(hasRedis(), isStateInRedis);
        }
    }

    /** The configured store for actors, followed by the secret stores. Empty if it, or its secret store, is only declared in code. */
    private List<ComponentManifest> keptStore() {
        List<ComponentManifest> own = configured.stream()
                .filter(each -> each.scopes().isEmpty() || each.scopes().contains(app.appId()))
                .toList();
        ComponentManifest store = actorStore(own);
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

    /** Names the data in the stores that were the default before the cluster's took their place. */
    List<String> unusedStateWarnings(InlayRuntime runtime) {
        boolean leavesRedis = hasRedis() && (components.store() != Store.REDIS || hasField("redisHost"));
        return UnusedStateCheck.warningsOfCluster(components, formerStores(runtime), leavesRedis);
    }

    private FormerStores formerStores(InlayRuntime runtime) {
        return new FormerStores(
                properties,
                mapper,
                app,
                isUsed(components.stateStore(), runtime),
                isUsed(components.broker(), runtime));
    }

    private boolean isUsed(ComponentManifest byDefault, InlayRuntime runtime) {
        return configured.stream().noneMatch(each -> each.name().equals(byDefault.name()))
                && runtime.components().stream()
                        .anyMatch(status -> status.displayName().equals(byDefault.displayName()));
    }
}
