package dev.inlay.internal.sql;

import dev.inlay.internal.sql.Connector.Fault;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** What a client of PostgreSQL asks about its connection, with any driver, and what its errors mean. */
public final class PostgresProbes {

    /** True unless the server is a standby, or was made read-only. */
    public static final String IS_WRITABLE = "select current_setting('transaction_read_only') = 'off'";

    /** A text that changes with a failover or a restart, after which the last commits may be missing. */
    public static final String SERVER_RUN = "select " + VacuumWatch.SERVER;

    /** The SQLSTATE of a write to a read-only server. */
    public static final String READ_ONLY = "25006";

    /** The reason for refusing such a server. */
    public static final String READ_ONLY_REASON =
            "the server is read-only (expected: the address of the primary, or those of all servers, separated by commas)";

    /** The server has ended a session whose transaction was idle for too long. */
    private static final String IDLE_IN_TRANSACTION = "25P03";

    private PostgresProbes() {}

    /** Returns the session, or fails as a write would if the server is read-only. */
    public static Session checkWritable(Session session) throws SQLException {
        if (!ask(session, IS_WRITABLE)) {
            throw new SQLException(READ_ONLY_REASON, READ_ONLY);
        }
        return session;
    }

    /**
     * True behind a pooler such as PgBouncer, where the next transaction may run in another session. A pooler makes up the process id, as
     * other proxies do, too. But it also opens the sessions itself, and so cannot pass on the settings of the driver's startup message.
     * One setting is not enough, because the pooler may be configured to send it as well.
     *
     * @param backendPid what the driver was told at the login
     */
    public static boolean isPooled(Session session, int backendPid) throws SQLException {
        return ask(
                session,
                "select pg_backend_pid() <> " + backendPid + " and bool_or(source <> 'client') from pg_settings"
                        + " where name in ('client_encoding', 'DateStyle', 'application_name')");
    }

    static boolean ask(Session session, String query) throws SQLException {
        return Boolean.TRUE.equals(session.queryFirst(query, row -> row.require(0, Boolean.class)));
    }

    /** What a SQLSTATE means for the connection. Never {@link Fault#DEADLOCK}: only the caller knows whether its work may be repeated. */
    public static Fault faultOf(@Nullable String state) {
        if (state == null) {
            return Fault.OTHER;
        }
        if (state.startsWith("08") || state.startsWith("57P") || state.equals(IDLE_IN_TRANSACTION)) {
            return Fault.DISCONNECTED;
        }
        return state.equals(READ_ONLY) ? Fault.READ_ONLY : Fault.OTHER;
    }
}
