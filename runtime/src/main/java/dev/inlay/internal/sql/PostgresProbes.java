package dev.inlay.internal.sql;

/** What a client of PostgreSQL asks about its connection, with any driver. Each query has one row with one column. */
public final class PostgresProbes {

    /** True unless the server is a standby, or was made read-only. */
    public static final String IS_WRITABLE = "select current_setting('transaction_read_only') = 'off'";

    /** A text that changes with a failover or a restart, after which the last commits may be missing. */
    public static final String SERVER_RUN = "select extract(epoch from pg_postmaster_start_time())::text";

    /** The SQLSTATE of a write to a read-only server. */
    public static final String READ_ONLY = "25006";

    /** The reason for refusing such a server. */
    public static final String READ_ONLY_REASON =
            "the server is read-only (expected: the address of the primary, or those of all servers, separated by commas)";

    private PostgresProbes() {}

    /**
     * True behind a pooler such as PgBouncer, where the next transaction may run in another session. A pooler makes up the process id, as
     * other proxies do, too. But it also opens the sessions itself, and so cannot pass on the settings of the driver's startup message.
     * One setting is not enough, because the pooler may be configured to send it as well.
     *
     * @param backendPid what the driver was told at the login
     */
    public static String isPooled(int backendPid) {
        return "select pg_backend_pid() <> " + backendPid + " and bool_or(source <> 'client') from pg_settings"
                + " where name in ('client_encoding', 'DateStyle', 'application_name')";
    }
}
