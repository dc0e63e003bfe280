package dev.inlay.component.mysql.internal;

import static java.util.Map.entry;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.JdbcUrl;
import dev.inlay.internal.sql.Session;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;

/**
 * Connects as the application's {@code DataSource} does, with the driver of either vendor, but outside its pool.
 *
 * @param timeout for each response
 */
record ApplicationOpener(ConnectionSource source, Duration timeout) implements SessionOpener {

    /** What the statements rely on. A driver ignores the names that only the other one has. */
    private static final Map<String, String> REQUIRED = Map.ofEntries(
            entry("useAffectedRows", "false"),
            // A connection that the driver has replaced would lack the settings of the session.
            entry("autoReconnect", "false"),
            entry("autoReconnectForPools", "false"),
            entry("transactionReplay", "false"),
            // MySQL's driver would return to the first of several hosts in the middle of a transaction.
            entry("queriesBeforeRetrySource", "0"),
            entry("secondsBeforeRetrySource", "0"),
            // Many statements have a varying number of markers.
            entry("useServerPrepStmts", "false"),
            // MySQL's driver would parse a statement anew for each call, and a batch as one long text.
            entry("cachePrepStmts", "true"),
            entry("prepStmtCacheSize", "128"),
            entry("prepStmtCacheSqlLimit", "4096"),
            // The bulk protocol does not count the rows of each statement.
            entry("useBulkStmts", "false"),
            entry("useBulkStmtsForInserts", "false"),
            // MySQL's driver would ask before each write whether the session is read-only.
            entry("readOnlyPropagatesToServer", "false"),
            // For pipelined transactions. Also, MySQL's driver would switch this on and off for each batch.
            entry("allowMultiQueries", "true"),
            entry("characterEncoding", "UTF-8"));

    /** These tune the application's own statements. */
    private static final Set<String> DROPPED = Set.of(
            "socketTimeout",
            "rewriteBatchedStatements",
            "characterSetResults",
            "connectionCollation",
            "maxRows",
            "useCursorFetch",
            "defaultFetchSize",
            "readOnly");

    @Override
    public String address() {
        return source.address();
    }

    @Override
    public Session open() throws SQLException {
        ConnectionSource.Login login = source.login();
        Set<String> replaced = new HashSet<>(DROPPED);
        replaced.addAll(REQUIRED.keySet());
        Session session =
                new Session(login.opener().open(new JdbcUrl(login.url()).without(replaced), properties(login)));
        try {
            session.connection().setAutoCommit(true);
            // A data source ignores the properties.
            session.limitResponseTime(timeout);
            checkEncoding(session);
            checkRowCounts(session);
            for (String statement : login.initSql()) {
                session.execute(statement);
            }
            session.execute("SET NAMES utf8mb4");
            return session;
        } catch (SQLException | RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private Properties properties(ConnectionSource.Login login) {
        Properties properties = new Properties();
        properties.putAll(login.properties());
        DROPPED.forEach(properties::remove);
        properties.putAll(REQUIRED);
        String millis = SessionOpener.millis(timeout);
        properties.setProperty("socketTimeout", millis);
        if (!new JdbcUrl(login.url()).parameters().containsKey("connectTimeout")) {
            properties.putIfAbsent("connectTimeout", millis);
        }
        // Otherwise MySQL's driver waits for each statement of a batch. MariaDB's does not.
        properties.setProperty(
                "rewriteBatchedStatements", Boolean.toString(!login.url().contains(":mariadb:")));
        return properties;
    }

    /** Only the URL of the connection tells which settings a data source has. */
    private static void checkRowCounts(Session session) throws SQLException {
        DatabaseMetaData driver = session.connection().getMetaData();
        Map<String, String> settings = new JdbcUrl(Objects.requireNonNullElse(driver.getURL(), "")).parameters();
        if (Boolean.parseBoolean(settings.get("useAffectedRows"))) {
            throw new InvalidComponentException(
                    "the application's DataSource has useAffectedRows=true, which Inlay cannot"
                            + " override in a data source of the driver (cure: remove that setting, or set the metadata field 'connectionString')");
        }
        if (driver.getDriverName().contains("MariaDB") && !"false".equals(settings.get("useBulkStmtsForInserts"))) {
            session.sendInsertsSingly();
        }
    }

    private void checkEncoding(Session session) throws SQLException {
        String encoding = session.query("SELECT @@character_set_client", row -> row.require(0, String.class))
                .get(0);
        if (!encoding.startsWith("utf8")) {
            throw new InvalidComponentException(
                    "the connections of the application's DataSource have the character set " + encoding
                            + " (cure: set characterEncoding=UTF-8, or the metadata field 'connectionString')");
        }
    }
}
