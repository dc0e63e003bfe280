package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.PostgresProcessLimit;
import dev.inlay.internal.sql.Session;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;

/** Opens connections to the primary of PostgreSQL, directly or through a pooler. Blocking. */
final class PostgresConnections {

    private static final Pattern SEVERAL_HOSTS = Pattern.compile("jdbc:postgresql://[^/?]*,");

    /** The driver has other names for these parameters of libpq, and would connect without the protection that they demand. */
    private static final Map<String, String> LIBPQ_NAMES =
            Map.of("channel_binding", "channelBinding", "require_auth", "requireAuth");

    private PostgresConnections() {}

    /** Fails if the server is read-only. */
    static Session open(String url, Properties given) throws SQLException {
        Properties properties = properties(url, given);
        Session session = new Session(DriverManager.getConnection(url, properties));
        try {
            PostgresProbes.checkWritable(session);
            int backend = session.connection().unwrap(PGConnection.class).getBackendPID();
            if (!PostgresProbes.isPooled(session, backend)) {
                // The table is often almost empty, and a plan cached then would read a whole backlog for each job.
                session.execute("set enable_seqscan = off; set jit = off");
                PostgresProcessLimit.identify(session);
                return session;
            }
        } catch (SQLException | RuntimeException e) {
            session.close();
            throw e;
        }
        session.close();
        // A named statement would stay in a session that other clients get next.
        properties.setProperty("prepareThreshold", "0");
        return new Session(DriverManager.getConnection(url, properties));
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
}
