package dev.inlay.component.mysql.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.sql.ApplicationConnections;
import dev.inlay.internal.sql.ConnectionPool;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.SharedPools;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Gives a component the server that its metadata names, or else the application's.
 *
 * @param application null in a sidecar
 */
record ServerResolver(@Nullable Supplier<? extends ApplicationConnections> application) {

    static final ServerResolver OF_METADATA = new ServerResolver(null);

    private static final String DEFAULT_SCHEMA = "dapr_state_store";
    private static final int DEFAULT_TIMEOUT_SECONDS = 20;
    private static final int CONNECTIONS = 8;

    /** An instance that is paused or cut off in a transaction keeps its rows locked for so long. */
    private static final Duration IDLE_TRANSACTION_TIMEOUT = Duration.ofSeconds(3);

    /** MySQL allows 64 characters in a name, and the longest suffix is {@code cluster_scheduler_replicas}. */
    private static final int MAX_PREFIX = 38;

    static final MetadataField TABLE_PREFIX =
            MetadataField.string("tablePrefix").withDefault("inlay_");

    private static final SharedPools<PoolKey, MySqlConnector> POOLS = new SharedPools<>();

    private record PoolKey(MySqlConnector connector, int size, Duration maxIdleTime) {}

    /** The fields of the connection, and then those of a type. */
    List<MetadataField> fields(List<MetadataField> own) {
        MetadataField connectionString =
                MetadataField.string("connectionString").asSensitive();
        return Stream.concat(
                        Stream.of(
                                application == null ? connectionString.asRequired() : connectionString,
                                MetadataField.string("schemaName"),
                                MetadataField.number("timeoutInSeconds")
                                        .withDefault(String.valueOf(DEFAULT_TIMEOUT_SECONDS)),
                                MetadataField.string("pemPath"),
                                MetadataField.number("maxConns"),
                                MetadataField.duration("connectionMaxIdleTime"),
                                MetadataField.duration("idleTransactionTimeout")),
                        own.stream())
                .toList();
    }

    /**
     * The server, in a pool that the runtime's other components share if they connect in the same way.
     *
     * @throws InvalidComponentException if there is none, or a setting has no valid value
     */
    ServerAccess shared(ComponentContext context) {
        return server(context, true, IDLE_TRANSACTION_TIMEOUT);
    }

    /** A state store with a connection string has a pool of its own, unless it sets the size. */
    ServerAccess ofState(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        if (metadata.find("connectionString") == null) {
            return shared(context);
        }
        // As in Dapr, its transactions have no timeout.
        return server(context, metadata.find("maxConns") != null, Duration.ZERO);
    }

    private ServerAccess server(ComponentContext context, boolean isShared, Duration defaultIdleTimeout) {
        ComponentMetadata metadata = context.metadata();
        int seconds = metadata.number("timeoutInSeconds", DEFAULT_TIMEOUT_SECONDS);
        Duration timeout = Duration.ofSeconds(seconds > 0 ? seconds : DEFAULT_TIMEOUT_SECONDS);
        Duration idleTimeout = metadata.duration("idleTransactionTimeout", defaultIdleTimeout);
        String connectionString = metadata.find("connectionString");
        String schemaName = metadata.find("schemaName");
        if (connectionString == null) {
            SessionOpener opener = new ApplicationOpener(source(), timeout);
            String schema = schemaName == null ? null : checkedDatabase("schemaName", schemaName);
            return server(
                    context,
                    new MySqlConnector(opener, schema, timeout, idleTimeout),
                    LockTimeout.after(timeout),
                    true);
        }
        Dsn dsn = Dsn.parse(connectionString);
        ConnectionSettings settings = ConnectionSettings.of(dsn, metadata.find("pemPath"), timeout);
        String schema = schema(dsn, schemaName);
        if (!settings.ignored().isEmpty()) {
            LoggerFactory.getLogger(MySqlStateStoreFactory.class)
                    .warn(
                            "{} {}: these settings of the connection have no effect: {}",
                            context.type().startsWith("state.") ? "State store" : "Component",
                            context.name(),
                            String.join(", ", settings.ignored()));
        }
        MySqlConnector connector =
                new MySqlConnector(new DsnOpener(settings, schema, isShared), schema, timeout, idleTimeout);
        return server(context, connector, settings.lockTimeout(), isShared);
    }

    private static ServerAccess server(
            ComponentContext context, MySqlConnector connector, LockTimeout lockTimeout, boolean isShared) {
        int size = context.metadata().number("maxConns", CONNECTIONS);
        PoolKey key = new PoolKey(
                connector,
                size > 0 ? size : CONNECTIONS,
                context.metadata().duration("connectionMaxIdleTime", Duration.ZERO));
        String name = isShared ? "inlay-mysql" : "inlay-" + context.name();
        Supplier<SharedPools.Share<MySqlConnector>> pool = () -> SharedPools.Share.exclusive(
                connector, new ConnectionPool(name, connector, key.size(), key.maxIdleTime(), context.time()));
        return new ServerAccess(
                isShared ? POOLS.acquire(context.app(), key, pool) : pool.get(), lockTimeout, isShared, context.time());
    }

    private ConnectionSource source() {
        ConnectionSource source = application == null ? null : application.get().source();
        if (source == null) {
            throw new InvalidComponentException(
                    "metadata field 'connectionString' is missing, and the application has no DataSource for MySQL or MariaDB"
                            + " (expected: that field, or spring.datasource.url as jdbc:mysql://<host>/<database>)");
        }
        return source;
    }

    /** @throws InvalidComponentException if it is no valid beginning of the names of tables */
    static String tablePrefix(ComponentContext context) {
        String prefix = context.metadata().get("tablePrefix");
        // It becomes a part of statements.
        if (!prefix.matches("(?!\\d)\\w{0," + MAX_PREFIX + "}")) {
            throw new InvalidComponentException(
                    "metadata field 'tablePrefix' is '" + prefix + "' (expected: up to " + MAX_PREFIX
                            + " letters, digits and underscores, no digit first; schemaName chooses the database)");
        }
        return prefix;
    }

    private static String schema(Dsn dsn, @Nullable String field) {
        if (dsn.database().isEmpty()) {
            return field == null ? DEFAULT_SCHEMA : checkedDatabase("schemaName", field);
        }
        if (field != null && !field.equals(dsn.database())) {
            throw new InvalidComponentException(
                    "metadata fields 'connectionString' and 'schemaName' name different databases (expected: only schemaName)");
        }
        return checkedDatabase("connectionString", dsn.database());
    }

    /** It becomes a part of statements, in quotes. */
    private static String checkedDatabase(String field, String name) {
        if (!name.matches("[\\w-]{1,64}")) {
            throw new InvalidComponentException(
                    "metadata field '" + field
                            + "' has an invalid name of a database (expected: up to 64 letters, digits, hyphens and underscores)");
        }
        return name;
    }

    /** It becomes a part of statements. */
    static String checked(String field, String name) {
        if (!name.matches("\\w{1,64}")) {
            throw new InvalidComponentException("metadata field '" + field
                    + "' has an invalid name (expected: up to 64 letters, digits and underscores)");
        }
        return name;
    }
}
