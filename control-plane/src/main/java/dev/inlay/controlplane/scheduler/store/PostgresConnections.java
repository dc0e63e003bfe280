package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.sql.PostgresProbes;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens connections to the primary of PostgreSQL, directly or through a pooler. Blocking. */
final class PostgresConnections {

    private static final Pattern SEVERAL_HOSTS = Pattern.compile("jdbc:postgresql://[^/?]*,");

    /** The driver has other names for these parameters of libpq, and would connect without the protection that they demand. */
    private static final Map<String, String> LIBPQ_NAMES =
            Map.of("channel_binding", "channelBinding", "require_auth", "requireAuth");

    private PostgresConnections() {}

    /** Fails if the server is read-only. */
    static Connection open(String url, Properties given) throws SQLException {
        Properties properties = properties(url, given);
        Connection connection = DriverManager.getConnection(url, properties);
        try {
            checkWritable(connection);
            if (!ask(connection, PostgresProbes.IS_POOLED)) {
                return connection;
            }
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
        connection.close();
        // A named statement would stay in a session that other clients get next.
        properties.setProperty("prepareThreshold", "0");
        return DriverManager.getConnection(url, properties);
    }

    /** The parameters of the URL take precedence over these. */
    private static Properties properties(String url, Properties given) {
        Properties properties = new Properties();
        properties.putAll(given);
        if (SEVERAL_HOSTS.matcher(url).lookingAt()) {
            properties.setProperty("targetServerType", "primary");
            // By default, the driver skips a promoted standby for ten seconds.
            properties.setProperty("hostRecheckSeconds", "0");
            // The former primary may be switched off, and is tried first.
            properties.setProperty("connectTimeout", "2");
        }
        LIBPQ_NAMES.forEach((libpq, driver) -> {
            Matcher parameter = Pattern.compile("[?&]" + libpq + "=([^&]+)").matcher(url);
            if (parameter.find()) {
                properties.setProperty(driver, parameter.group(1));
            }
        });
        return properties;
    }

    /** Fails as a write would if the server is read-only. */
    static void checkWritable(Connection connection) throws SQLException {
        if (!ask(connection, PostgresProbes.IS_WRITABLE)) {
            throw new SQLException(PostgresProbes.READ_ONLY_REASON, PostgresProbes.READ_ONLY);
        }
    }

    private static boolean ask(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() && row.getBoolean(1);
        }
    }
}
