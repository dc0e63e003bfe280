package dev.inlay.component.postgres;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import io.r2dbc.postgresql.PostgresqlConnectionConfiguration;
import io.r2dbc.postgresql.PostgresqlConnectionFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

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

    private static final int MAX_CONNECTIONS = 8;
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
        String connectionString = metadata.find("connectionString");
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
        ConnectionParameters.check(settings);
        return new PostgresMetadata(settings, metadata);
    }

    /** As {@code host:port/database}. */
    String address() {
        String port = settings.getOrDefault("port", "");
        String host = settings.getOrDefault("host", "");
        return host + (port.isEmpty() ? "" : ":" + port) + "/" + settings.getOrDefault("dbname", "");
    }

    /** The user of the database. As in libpq, that of the system if none is named. */
    String user() {
        return settings.getOrDefault("user", System.getProperty("user.name"));
    }

    /**
     * The database, which is not connected yet.
     *
     * @param own settings of the server that the component needs for its statements
     * @throws InvalidComponentException if a setting has no valid value
     */
    Database database(Map<String, String> own, TimeSource time) {
        ServerSettings ofUser = ServerSettings.of(ConnectionParameters.ofTheServer(settings));
        Map<String, String> ofTransactions = new HashMap<>(ofUser.settable());
        ofTransactions.putAll(own);
        try {
            return new Database(
                    new Connector(hosts(ofUser), own, connectTimeout(), time),
                    new Database.Settings(address(), maxConnections(), maxIdleTime(), timeout(), ofTransactions, time));
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException(
                    "the connection to PostgreSQL has an invalid setting: " + e.getMessage());
        }
    }

    /** As in Dapr, a field that is not positive is not set. */
    int maxConnections() {
        int field = metadata.number("maxConns", 0);
        int parameter = Integer.parseInt(settings.getOrDefault("pool_max_conns", "0"));
        return Math.max(2, field > 0 ? field : parameter > 0 ? parameter : MAX_CONNECTIONS);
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

    private List<Connector.Host> hosts(ServerSettings ofUser) {
        String[] names = settings.getOrDefault("host", "").split(",", -1);
        String[] ports = settings.getOrDefault("port", "").split(",", -1);
        List<Connector.Host> hosts = new ArrayList<>();
        for (int i = 0; i < names.length; i++) {
            String name = names[i].strip();
            String text = ports[Math.min(i, ports.length - 1)].strip();
            int port = text.isEmpty() ? 5432 : Integer.parseInt(text);
            if (!name.isEmpty()) {
                hosts.add(new Connector.Host(
                        names.length == 1 ? address() : name + ":" + port + "/" + settings.getOrDefault("dbname", ""),
                        factory(name, port, ConnectionParameters.ofTheServer(settings), isCaching()),
                        factory(name, port, ofUser.startup(), false)));
            }
        }
        if (hosts.isEmpty()) {
            throw new IllegalArgumentException("the host is empty");
        }
        return hosts;
    }

    private PostgresqlConnectionFactory factory(String host, int port, Map<String, String> startup, boolean isCaching) {
        PostgresqlConnectionConfiguration.Builder builder = PostgresqlConnectionConfiguration.builder();
        if (host.startsWith("/")) {
            builder.socket(host + "/.s.PGSQL." + port);
        } else {
            builder.host(host).port(port);
        }
        ConnectionParameters.addTls(builder, settings);
        return new PostgresqlConnectionFactory(builder.username(user())
                .password(settings.get("password"))
                .database(settings.get("dbname"))
                .applicationName(settings.getOrDefault(
                        "application_name", settings.getOrDefault("fallback_application_name", "inlay")))
                .connectTimeout(connectTimeout())
                // The search reads jars, possibly on an event loop, for codecs of types that no component uses.
                .autodetectExtensions(false)
                .preparedStatementCacheQueries(isCaching ? -1 : 0)
                .codecRegistrar((connection, allocator, registry) -> Mono.fromRunnable(() -> {
                    registry.addFirst(new ByteArraysCodec(allocator));
                    registry.addFirst(new TextCodec());
                }))
                .tcpKeepAlive(!"0".equals(settings.get("keepalives")))
                .loopResources(StartupFilter.LOOPS)
                .options(startup)
                .build());
    }
}
