package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.jni.SqliteLibrary;
import dev.inlay.internal.job.store.sql.JobScope;
import dev.inlay.internal.sql.ConnectionPool;
import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.Connector.Fault;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.PostgresProcessLimit;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SessionSetup;
import dev.inlay.time.TimeSource;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

/** Opens connections to the scheduler's database, and creates or migrates its tables. */
final class SchedulerConnector implements Connector {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

    private final String url;
    private final Dialect dialect;
    private final Properties properties;

    /** @throws IllegalArgumentException if the database is not supported */
    SchedulerConnector(String url, Properties credentials) {
        this.url = url;
        this.dialect = Dialect.of(url);
        this.properties = dialect.defaults();
        properties.putAll(credentials);
    }

    JobScope scope() {
        return SchedulerSchema.scope(dialect);
    }

    /** A new pool. Its calls have no timeout but that of the driver, which the URL can set. */
    Database pool(String name, int size) {
        Connector limited = dialect == Dialect.POSTGRESQL
                ? new PostgresProcessLimit(this, size, PROBE_TIMEOUT, TimeSource.system())
                : this;
        return new Database(
                new ConnectionPool(name, limited, size, Duration.ZERO, TimeSource.system()),
                SessionSetup.NONE,
                Duration.ZERO);
    }

    @Override
    public String address() {
        // The URL of a server may contain a password.
        return dialect == Dialect.SQLITE ? url : "PostgreSQL";
    }

    @Override
    public Session open() throws SQLException {
        Session session = connect();
        try {
            // With each connection, so that no statement reaches tables of another version.
            SchedulerSchema.migrate(session.connection(), dialect, url);
            return session;
        } catch (SQLException | RuntimeException | Error e) {
            session.close();
            throw e;
        }
    }

    private Session connect() throws SQLException {
        if (dialect == Dialect.POSTGRESQL) {
            return PostgresConnections.open(url, properties);
        }
        SqliteLibrary.load();
        return Session.withStatementCache(DriverManager.getConnection(url, properties));
    }

    /** SQLite's errors have no SQLSTATE, and leave the connection usable. */
    @Override
    public Fault classify(SQLException error) {
        String state = error.getSQLState();
        return "40001".equals(state) || "40P01".equals(state) ? Fault.DEADLOCK : PostgresProbes.faultOf(state);
    }

    @Override
    public RuntimeException failure(SQLException error, boolean isBeforeWork) {
        return new IllegalStateException(error.getMessage(), error);
    }
}
