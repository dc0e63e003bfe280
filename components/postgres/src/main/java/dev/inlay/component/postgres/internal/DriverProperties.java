package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.ConnectionSource.Login;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Translates the parameters of libpq to the URLs and properties of the JDBC driver.
 *
 * @param settings by their names in libpq
 * @param connectTimeout for each host, and for each response during the login
 * @param isCaching whether statements are prepared once for each connection
 * @param maxResultBytes what the driver may hold of a result; zero for no limit
 * @param keepsTimeZone whether sessions have the database's time zone. The driver would give them that of the JVM
 */
record DriverProperties(
        Map<String, String> settings,
        String user,
        Duration connectTimeout,
        boolean isCaching,
        long maxResultBytes,
        boolean keepsTimeZone) {

    /** The application may have chosen these for its own statements. */
    static final List<String> OF_OTHER_STATEMENTS =
            List.of("readOnly", "autosave", "stringtype", "reWriteBatchedInserts", "queryTimeout");

    /** The URL's beginning, for a driver that wraps PostgreSQL's. */
    private static final String SCHEME = ConnectionParameters.OF_THE_DRIVER + "scheme";

    /** @throws IllegalArgumentException if a setting has no valid value, or a file is missing */
    List<PostgresConnector.Host> hosts(String address) {
        String[] names = settings.getOrDefault("host", "").split(",", -1);
        String[] ports = settings.getOrDefault("port", "").split(",", -1);
        List<PostgresConnector.Host> hosts = new ArrayList<>();
        for (int i = 0; i < names.length; i++) {
            String name = names[i].strip();
            String text = ports[Math.min(i, ports.length - 1)].strip();
            int port = text.isEmpty() ? 5432 : Integer.parseInt(text);
            if (port < 1 || port > 65_535) {
                throw new IllegalArgumentException("the port is " + port + " (expected: 1 to 65535)");
            }
            if (!name.isEmpty()) {
                String own = name + ":" + port + "/" + settings.getOrDefault("dbname", "");
                hosts.add(host(names.length == 1 ? address : own, name, port));
            }
        }
        if (hosts.isEmpty()) {
            throw new IllegalArgumentException("the host is empty");
        }
        return hosts;
    }

    private PostgresConnector.Host host(String address, String name, int port) {
        Properties pooled = ofClient();
        String host = name.contains(":") ? "[" + name + "]" : name;
        if (name.startsWith("/")) {
            host = "localhost";
            pooled.setProperty("socketFactory", PostgresSocketFactory.class.getName());
            pooled.setProperty(PostgresSocketFactory.SOCKET_FILE, name + "/.s.PGSQL." + port);
            pooled.setProperty("sslmode", "disable");
        } else if (!name.matches("[^/?@\\s]+")) {
            // It would become a part of the URL, where it could name classes.
            throw new IllegalArgumentException("the host is no name, address or folder");
        }
        Properties direct = (Properties) pooled.clone();
        Map<String, String> ofServer = ConnectionParameters.ofTheServer(settings);
        put(pooled, "options", ServerSettings.of(ofServer).startup().get("options"));
        pooled.setProperty("prepareThreshold", "0");
        put(direct, "currentSchema", ofServer.remove("search_path"));
        put(direct, "options", ServerSettings.options(ofServer));
        direct.setProperty("prepareThreshold", isCaching ? "1" : "0");
        String database = URLEncoder.encode(settings.getOrDefault("dbname", user), StandardCharsets.UTF_8);
        String url = settings.getOrDefault(SCHEME, "jdbc:postgresql:") + "//" + host + ":" + port + "/" + database;
        return new PostgresConnector.Host(
                address,
                new Login(url, direct, DriverProperties::connect, List.of()),
                new Login(url, pooled, DriverProperties::connect, List.of()));
    }

    /** DriverManager does not see the drivers of a child class loader, so it is only asked for the application's wrappers. */
    private static Connection connect(String url, Properties properties) throws SQLException {
        Connection connection = JdbcDriver.get().connect(url, properties);
        return connection == null ? DriverManager.getConnection(url, properties) : connection;
    }

    private Properties ofClient() {
        Properties properties = new Properties();
        addTls(properties);
        if (keepsTimeZone) {
            properties.setProperty("socketFactory", PostgresSocketFactory.class.getName());
            properties.setProperty(PostgresSocketFactory.KEEPS_TIME_ZONE, "true");
        }
        settings.forEach((name, value) -> {
            if (name.startsWith(ConnectionParameters.OF_THE_DRIVER) && !name.equals(SCHEME)) {
                properties.setProperty(name.substring(ConnectionParameters.OF_THE_DRIVER.length()), value);
            }
        });
        properties.setProperty("user", user);
        put(properties, "password", settings.get("password"));
        put(properties, "channelBinding", settings.get("channel_binding"));
        put(properties, "requireAuth", settings.get("require_auth"));
        properties.setProperty(
                "ApplicationName",
                settings.getOrDefault("application_name", settings.getOrDefault("fallback_application_name", "inlay")));
        properties.setProperty("tcpKeepAlive", String.valueOf(!"0".equals(settings.get("keepalives"))));
        OF_OTHER_STATEMENTS.forEach(properties::remove);
        properties.putAll(required(settings.getOrDefault(SCHEME, ""), connectTimeout));
        put(properties, "maxResultBuffer", maxResultBytes == 0 ? null : Long.toString(maxResultBytes));
        return properties;
    }

    /** What the components need of the driver, whatever the user has chosen. */
    static Map<String, String> required(String url, Duration connectTimeout) {
        long seconds = Math.min(connectTimeout.plusMillis(999).toSeconds(), Integer.MAX_VALUE / 1_000);
        // This wrapper has properties of the same names, in milliseconds.
        String timeout = Long.toString(url.contains(":aws-wrapper:") ? seconds * 1_000 : seconds);
        return Map.ofEntries(
                Map.entry("connectTimeout", timeout),
                Map.entry("socketTimeout", timeout),
                // Otherwise the driver would SET the application's name, in a session that a pooler gives to others.
                Map.entry("assumeMinServerVersion", "12"),
                // A script reaches the server as it is, as from psql.
                Map.entry("preferQueryMode", "extendedForPrepared"),
                // The details of an error quote values.
                Map.entry("logServerErrorDetail", "false"),
                // The connector chooses among the hosts, and the driver would skip one that has just been promoted.
                Map.entry("targetServerType", "any"));
    }

    private void addTls(Properties properties) {
        String mode = ConnectionParameters.sslMode(settings);
        properties.setProperty("sslmode", mode.equals("tunnel") ? "require" : mode);
        if (mode.equals("disable")) {
            return;
        }
        put(properties, "sslNegotiation", mode.equals("tunnel") ? "direct" : null);
        PostgresTlsFactory.PARAMETERS.forEach(name -> put(properties, name, settings.get(name)));
        if (!settings.containsKey(ConnectionParameters.OF_THE_DRIVER + "sslfactory")
                && PostgresTlsFactory.check(properties)) {
            properties.setProperty("sslfactory", PostgresTlsFactory.class.getName());
        }
    }

    private static void put(Properties properties, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            properties.setProperty(name, value);
        }
    }

    /** The settings contain the password. */
    @Override
    public String toString() {
        return "the driver's properties";
    }
}
