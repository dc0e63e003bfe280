package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.sql.ConnectionPool;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.PostgresProcessLimit;
import dev.inlay.internal.sql.SharedPools;
import dev.inlay.internal.support.Durations;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connection fields that all of Dapr's PostgreSQL components have. Each replaces the same setting of the connection string.
 *
 * @param settings by their names in libpq
 * @param metadata the fields
 */
record PostgresMetadata(Map<String, String> settings, ComponentMetadata metadata) {

    private static final Map<String, String> LIBPQ_NAMES = Map.of(
            "host", "host",
            "hostaddr", "host",
            "port", "port",
            "database", "dbname",
            "user", "user",
            "password", "password",
            "sslRootCert", "sslrootcert");

    /** With one connection for the lease of a cluster and one that listens for events, an instance has 6. */
    private static final int SHARED_CONNECTIONS = 4;

    private static final int BINDING_CONNECTIONS = 8;
    private static final Duration MIN_LOGIN_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration MAX_IDLE_TIME = Duration.ofMinutes(5);

    static List<MetadataField> fields() {
        return List.of(
                MetadataField.string("connectionString").withAliases("url").asSensitive(),
                MetadataField.string("host"),
                MetadataField.string("hostaddr"),
                MetadataField.string("port"),
                MetadataField.string("database"),
                MetadataField.string("user"),
                MetadataField.string("password").asSensitive(),
                MetadataField.string("sslRootCert"),
                MetadataField.duration("timeout").withDefault("20s").withAliases("timeoutInSeconds"),
                MetadataField.number("maxConns"),
                MetadataField.duration("connectionMaxIdleTime"),
                MetadataField.string("queryExecMode")
                        .oneOf("cache_statement", "cache_describe", "describe_exec", "exec", "simple_protocol"),
                MetadataField.bool("useAzureAD"),
                MetadataField.bool("useAWSIAM"));
    }

    /** @throws InvalidComponentException if there is no server, or if the connection string cannot be read */
    static PostgresMetadata of(ComponentMetadata metadata) {
        return of(metadata, metadata.find("connectionString"));
    }

    /** The same with a connection string from elsewhere. */
    static PostgresMetadata of(ComponentMetadata metadata, @Nullable String connectionString) {
        Map<String, String> settings =
                new HashMap<>(connectionString == null ? Map.of() : ConnectionString.parse(connectionString));
        String hostAddress = settings.getOrDefault("hostaddr", "");
        if (!hostAddress.isEmpty()) {
            settings.put("host", hostAddress);
        }
        LIBPQ_NAMES.forEach((field, name) -> {
            String value = metadata.find(field);
            if (value != null && !(field.equals("host") && metadata.find("hostaddr") != null)) {
                settings.put(name, value);
            }
        });
        if (!settings.containsKey("host")) {
            throw new InvalidComponentException("metadata field 'connectionString' is missing (expected:"
                    + " postgres://<user>:<password>@<host>:5432/<database>, or the field 'host')");
        }
        for (String flag : List.of("useAzureAD", "useAWSIAM")) {
            if (metadata.flag(flag) && !settings.containsKey("password")) {
                throw new InvalidComponentException(
                        "metadata field '" + flag
                                + "' is true, but logging in with an access token is not supported (expected: false, and user with password)");
            }
        }
        ConnectionParameters.check(settings, JdbcDriver.get());
        return new PostgresMetadata(settings, metadata);
    }

    /** As {@code host:port/database}. */
    String address() {
        String port = settings.getOrDefault("port", "");
        String host = settings.getOrDefault("host", "");
        return host + (port.isEmpty() ? "" : ":" + port) + "/" + settings.getOrDefault("dbname", "");
    }

    /** The user of the database. As in libpq, that of the system if none is named. */
    private String user() {
        return settings.getOrDefault("user", System.getProperty("user.name"));
    }

    /**
     * The server, in a pool that the runtime's other components share if they connect in the same way.
     *
     * @param current the settings for each new connection, whose password may have been rotated
     * @throws InvalidComponentException if a setting has no valid value
     */
    Server sharedServer(ComponentContext context, Supplier<PostgresMetadata> current, TableLocation location) {
        return server(context.time(), location, () -> {
            List<PostgresConnector.Host> initial = sharedHosts();
            return sharedPool(context, address(), () -> {
                PostgresMetadata now = current.get();
                return now.settings.equals(settings) ? initial : now.sharedHosts();
            });
        });
    }

    /** The same with the application's connections. The settings are then empty, so these components share a pool only with each other. */
    Server sharedServer(ComponentContext context, ConnectionSource source, TableLocation location) {
        return server(
                context.time(),
                location,
                () -> sharedPool(
                        context, source.address(), new ApplicationHosts(source, connectTimeout(), isCaching())));
    }

    private List<PostgresConnector.Host> sharedHosts() {
        return new DriverProperties(settings, user(), connectTimeout(), isCaching(), 0, false).hosts(address());
    }

    private SharedPools.Share<Server.PoolContext> sharedPool(
            ComponentContext context, String address, PostgresConnector.Hosts hosts) {
        Server.PoolKey key = new Server.PoolKey(settings, maxConnections(), maxIdleTime(), isCaching());
        // Conditions rely on seeing the latest version of a locked row. At a stricter level, contention is an error.
        Map<String, String> ofSessions = Map.of("default_transaction_isolation", "read committed");
        return Server.POOLS.acquire(
                context.app(), key, () -> pool(address, hosts, ofSessions, key.size(), context.time()));
    }

    /**
     * The server, in a pool for the SQL of callers: its sessions have the settings of the database, and cache no statements, of which
     * there can be any number.
     *
     * @param maxResultBytes what the driver may hold of a result
     * @throws InvalidComponentException if a setting has no valid value
     */
    Server exclusiveServer(long maxResultBytes, TimeSource time) {
        return server(time, TableLocation.OF_SESSION, () -> {
            List<PostgresConnector.Host> hosts = new DriverProperties(
                            settings, user(), connectTimeout(), false, maxResultBytes, true)
                    .hosts(address());
            return pool(address(), () -> hosts, Map.of(), maxConnections(BINDING_CONNECTIONS), time);
        });
    }

    private Server server(
            TimeSource time, TableLocation location, Supplier<SharedPools.Share<Server.PoolContext>> pool) {
        ServerSettings ofUser = ServerSettings.of(ConnectionParameters.ofTheServer(settings));
        Duration timeout = timeout();
        try {
            return new Server(pool.get(), ofUser.settable(), location, timeout, time.uncontrolled());
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException(
                    "the connection to PostgreSQL has an invalid setting: " + e.getMessage());
        }
    }

    private SharedPools.Share<Server.PoolContext> pool(
            String address, PostgresConnector.Hosts hosts, Map<String, String> ofSessions, int size, TimeSource time) {
        // The driver applies the connect timeout to each response. The whole login can take longer on a busy machine.
        Duration loginTimeout = Collections.max(List.of(connectTimeout(), MIN_LOGIN_TIMEOUT));
        PostgresConnector connector = new PostgresConnector(address, hosts, loginTimeout, ofSessions);
        return SharedPools.Share.exclusive(
                new Server.PoolContext(connector, new AtomicBoolean()),
                new ConnectionPool(
                        "inlay-postgres",
                        new PostgresProcessLimit(connector, size, timeout(), time),
                        size,
                        maxIdleTime(),
                        time));
    }

    int maxConnections() {
        return maxConnections(SHARED_CONNECTIONS);
    }

    /** As in Dapr, a field that is not positive is not set. One connection may wait for a lock, so there are at least two. */
    private int maxConnections(int fallback) {
        int field = metadata.number("maxConns", 0);
        int parameter = Integer.parseInt(settings.getOrDefault("pool_max_conns", "0"));
        return Math.max(2, field > 0 ? field : parameter > 0 ? parameter : fallback);
    }

    Duration maxIdleTime() {
        return Stream.of(
                        metadata.duration("connectionMaxIdleTime", Duration.ZERO),
                        Durations.parse(settings.getOrDefault("pool_max_conn_idle_time", "0s")))
                .filter(time -> time.compareTo(Duration.ZERO) > 0)
                .findFirst()
                .orElse(MAX_IDLE_TIME);
    }

    private Duration timeout() {
        Duration timeout = metadata.duration("timeout", Duration.ofSeconds(20));
        if (timeout.compareTo(Duration.ZERO) <= 0) {
            throw new InvalidComponentException(
                    "metadata field 'timeout' is " + Durations.format(timeout) + " (expected: a positive duration)");
        }
        return timeout;
    }

    private Duration connectTimeout() {
        long seconds = Long.parseLong(settings.getOrDefault("connect_timeout", "0"));
        return seconds > 0 ? Duration.ofSeconds(seconds) : timeout();
    }

    /** Whether statements are prepared once for each connection. */
    private boolean isCaching() {
        String field = metadata.find("queryExecMode");
        String mode = field == null ? settings.getOrDefault("default_query_exec_mode", "cache_statement") : field;
        return mode.equals("cache_statement") && !"0".equals(settings.get("statement_cache_capacity"));
    }
}
