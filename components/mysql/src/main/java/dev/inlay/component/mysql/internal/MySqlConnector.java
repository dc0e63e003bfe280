package dev.inlay.component.mysql.internal;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.support.Durations;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections, whose sessions are the same whatever the server's defaults are. Blocks.
 *
 * @param schema a checked name; null for the database of the login
 * @param timeout that of a call, for messages
 * @param idleTransactionTimeout zero for none
 */
record MySqlConnector(SessionOpener opener, @Nullable String schema, Duration timeout, Duration idleTransactionTimeout)
        implements Connector {

    private static final String SESSION =
            "SET autocommit = 1, completion_type = 'NO_CHAIN', sql_safe_updates = 0, sql_select_limit = 18446744073709551615";

    private record Variables(
            long maxPacket, long waitTimeout, boolean isMariaDb, boolean hasDatabase, String sqlMode) {}

    /**
     * Without strict mode the server would cut keys and change their characters. The mode for backslashes stays, because MySQL's driver
     * has read it at the login and escapes values by it. UTC has no hour that occurs twice.
     */
    static String setModeAndZone(String presentMode) {
        String backslashes = presentMode.contains("NO_BACKSLASH_ESCAPES") ? ",NO_BACKSLASH_ESCAPES" : "";
        return "SET sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION" + backslashes + "', time_zone = '+00:00'";
    }

    @Override
    public String address() {
        return opener.address();
    }

    /** Fails if the server is read-only. Creates the schema if there is none. */
    @Override
    public Session open() throws SQLException {
        Session session = opener.open();
        try {
            session.execute(SESSION);
            // Repeatable read locks the gaps between keys, so that writers of new keys deadlock.
            session.execute("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
            Variables variables = session.query(
                            "SELECT @@max_allowed_packet, @@wait_timeout, @@version LIKE '%MariaDB%', DATABASE() IS NOT NULL, @@sql_mode",
                            row -> new Variables(
                                    row.require(0, Long.class),
                                    row.require(1, Long.class),
                                    row.require(2, Boolean.class),
                                    row.require(3, Boolean.class),
                                    row.require(4, String.class)))
                    .get(0);
            session.execute(setModeAndZone(variables.sqlMode()));
            session.limitPacket(Math.min(session.maxPacket(), variables.maxPacket()));
            MySqlProbes.checkWritable(session);
            AutoCommitSwitch.install(session, variables.isMariaDb(), idleTransactionTimeout, variables.waitTimeout());
            // With several hosts, MariaDB's driver answers a ping by connecting again, to a session without these
            // settings.
            session.validateWith("SELECT 1");
            if (variables.isMariaDb()) {
                // It would turn a long list of keys into a join, which reads the whole table.
                session.execute("SET in_predicate_conversion_threshold = 0");
            }
            if (schema != null) {
                useSchema(session, schema);
            } else if (!variables.hasDatabase()) {
                throw new InvalidComponentException(
                        "the URL of the application's DataSource names no database (expected: jdbc:mysql://<host>/<database>, or the metadata field 'schemaName')");
            }
            return session;
        } catch (SQLException | RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private static void useSchema(Session session, String schema) throws SQLException {
        if (session.query("SELECT 1 FROM information_schema.schemata WHERE schema_name = ?", row -> true, schema)
                .isEmpty()) {
            session.execute("CREATE DATABASE IF NOT EXISTS `" + schema + "`");
        }
        session.execute("USE `" + schema + "`");
    }

    @Override
    public Fault classify(SQLException error) {
        return MySqlException.classify(error);
    }

    @Override
    public MySqlException failure(SQLException error, boolean isBeforeWork) {
        boolean isCallTimeout = error instanceof SQLTimeoutException && "08006".equals(error.getSQLState());
        SQLException cause = isCallTimeout
                ? new SQLTimeoutException(
                        "no response within " + Durations.format(timeout) + " (timeoutInSeconds)", "08006")
                : error;
        return new MySqlException(address(), cause, isBeforeWork);
    }
}
