package dev.inlay.spring.internal.transaction;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The connections of the application's Hikari pool or, while all of them are in use, those of a small copy of that pool. The threads that
 * hold them may be waiting for the outbox, which could otherwise only guess what its table has. Thread-safe.
 */
final class SpareConnections extends DelegatingDataSource implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SpareConnections.class);

    private static final long MAX_WAIT_MILLIS = 1_000;

    /** The least that Hikari accepts. */
    private static final long IDLE_MILLIS = 10_000;

    private final HikariDataSource pool;
    private final int size;
    private @Nullable HikariDataSource spare;
    private boolean isClosed;

    SpareConnections(DataSource pool, int size) {
        super(pool);
        this.pool = (HikariDataSource) pool;
        this.size = size;
    }

    @Override
    public Connection getConnection() throws SQLException {
        if (pool.isClosed() || !(pool.getHikariPoolMXBean() instanceof HikariPool running)) {
            return pool.getConnection();
        }
        Connection free = isExhausted(running) ? null : borrow(running);
        if (free == null && isExhausted(running)) {
            free = borrowSpare();
        }
        return free == null ? pool.getConnection() : free;
    }

    private boolean isExhausted(HikariPool running) {
        return running.getActiveConnections() + running.getThreadsAwaitingConnection() >= pool.getMaximumPoolSize();
    }

    /** The application may take the last connection first. */
    private static @Nullable Connection borrow(HikariPool running) throws SQLException {
        try {
            return running.getConnection(MAX_WAIT_MILLIS);
        } catch (SQLTransientConnectionException timeout) {
            return null;
        }
    }

    /** Null if the server allows no further connection. */
    private @Nullable Connection borrowSpare() {
        try {
            return spare().getHikariPoolMXBean() instanceof HikariPool running
                    ? running.getConnection(MAX_WAIT_MILLIS)
                    : null;
        } catch (SQLException e) {
            LOG.debug("The outbox waits for the application's pool, because it gets no connection of its own", e);
            return null;
        }
    }

    private synchronized HikariDataSource spare() throws SQLException {
        if (isClosed) {
            throw new SQLException("the outbox has been closed");
        }
        if (spare == null) {
            spare = copy();
        }
        // The application may rotate them.
        spare.setUsername(pool.getUsername());
        spare.setPassword(pool.getPassword());
        return spare;
    }

    /** Keeps the timeout for connections, which Hikari makes the login timeout of the whole JVM when a pool starts. */
    private HikariDataSource copy() {
        HikariConfig copy = new HikariConfig();
        pool.copyStateTo(copy);
        copy.setPoolName(pool.getPoolName() + "-inlay");
        copy.setMaximumPoolSize(size);
        copy.setMinimumIdle(0);
        copy.setIdleTimeout(IDLE_MILLIS);
        copy.setInitializationFailTimeout(-1);
        copy.setRegisterMbeans(false);
        if (copy.getMetricsTrackerFactory() != null) {
            copy.setMetricsTrackerFactory(null);
        }
        return new HikariDataSource(copy);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (spare != null) {
            spare.close();
        }
    }
}
