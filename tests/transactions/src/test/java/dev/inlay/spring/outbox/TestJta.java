package dev.inlay.spring.outbox;

import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** JTA for one database: in a transaction, its data source returns the enlisted connection, of which Spring knows nothing. */
final class TestJta implements UserTransaction {

    @SuppressWarnings("ThreadLocalUsage") // each manager has its own transactions
    private final ThreadLocal<Connection> enlisted = new ThreadLocal<>();

    private final DataSource pool;
    private final DataSource dataSource;

    TestJta(DataSource pool) {
        this.pool = pool;
        this.dataSource = new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = enlisted.get();
                return connection == null
                        ? pool.getConnection()
                        : new SingleConnectionDataSource(connection, true).getConnection();
            }
        };
    }

    DataSource dataSource() {
        return dataSource;
    }

    @Override
    public void begin() {
        try {
            Connection connection = pool.getConnection();
            connection.setAutoCommit(false);
            enlisted.set(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void commit() {
        end(true);
    }

    @Override
    public void rollback() {
        end(false);
    }

    private void end(boolean commits) {
        try (Connection connection = Objects.requireNonNull(enlisted.get())) {
            enlisted.remove();
            if (commits) {
                connection.commit();
            } else {
                connection.rollback();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public int getStatus() {
        return enlisted.get() == null ? Status.STATUS_NO_TRANSACTION : Status.STATUS_ACTIVE;
    }

    @Override
    public void setRollbackOnly() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setTransactionTimeout(int seconds) {
        throw new UnsupportedOperationException();
    }
}
