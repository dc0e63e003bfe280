package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.jni.internal.SqliteLibrary;
import dev.inlay.job.internal.sql.LostCommitException;
import dev.inlay.job.internal.sql.SqlSession;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A connection that is opened when it is needed, and again after a failure. Blocking; for one thread at a time. */
final class DatabaseConnection implements SqlSession, AutoCloseable {

    private static final int VALIDATION_SECONDS = 2;

    private final String url;
    private final Properties properties;
    private final AtomicBoolean isRetired = new AtomicBoolean();
    private @Nullable JdbcStatements open;

    DatabaseConnection(String url, Properties properties) {
        this.url = url;
        this.properties = properties;
    }

    @Override
    public void retire() {
        isRetired.set(true);
    }

    private JdbcStatements open() throws SQLException {
        if (isRetired.getAndSet(false)) {
            close();
        }
        JdbcStatements current = open;
        if (current == null) {
            Dialect dialect = Dialect.of(url);
            if (dialect == Dialect.SQLITE) {
                SqliteLibrary.load();
            }
            current = new JdbcStatements(
                    dialect == Dialect.SQLITE
                            ? DriverManager.getConnection(url, properties)
                            : PostgresConnections.open(url, properties));
            open = current;
            try {
                // With each connection, so that no statement reaches tables of another version.
                Schema.migrate(current.connection(), dialect, url);
            } catch (SQLException | RuntimeException | Error e) {
                close();
                throw e;
            }
        }
        return current;
    }

    /** Connects now, and creates or migrates the tables. */
    void connect() throws SQLException {
        open();
    }

    @Override
    public <T> T autoCommit(Work<T> work) throws SQLException {
        JdbcStatements current = open();
        try {
            current.connection().setAutoCommit(true);
            return work.run(current);
        } catch (SQLException e) {
            throw failedCommit(e);
        } catch (RuntimeException e) {
            closeIfBroken();
            throw e;
        }
    }

    @Override
    public <T> T transaction(Work<T> work) throws SQLException {
        JdbcStatements current = open();
        try {
            current.connection().setAutoCommit(false);
            T result = work.run(current);
            commit(current.connection());
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            if (isReadOnly(e)) {
                close();
            } else {
                rollBack(current.connection());
            }
            throw e;
        }
    }

    private void commit(Connection current) throws SQLException {
        try {
            current.commit();
        } catch (SQLException e) {
            throw failedCommit(e);
        }
    }

    /** Such a connection is valid, but the primary is elsewhere now. */
    private static boolean isReadOnly(Throwable error) {
        return error instanceof SQLException sql && PostgresProbes.READ_ONLY.equals(sql.getSQLState());
    }

    private SQLException failedCommit(SQLException error) {
        if (isReadOnly(error)) {
            close();
            return error;
        }
        closeIfBroken();
        return isBroken() ? new LostCommitException(error) : error;
    }

    private void rollBack(Connection current) {
        try {
            current.rollback();
            closeIfBroken();
        } catch (SQLException broken) {
            close();
        }
    }

    @Override
    public boolean isBroken() {
        return open == null;
    }

    private void closeIfBroken() {
        JdbcStatements current = open;
        try {
            if (current != null && !current.connection().isValid(VALIDATION_SECONDS)) {
                close();
            }
        } catch (SQLException e) {
            close();
        }
    }

    @Override
    public void close() {
        JdbcStatements current = open;
        open = null;
        if (current != null) {
            try {
                current.connection().close();
            } catch (SQLException ignored) {
                // It is of no use any more.
            }
        }
    }
}
