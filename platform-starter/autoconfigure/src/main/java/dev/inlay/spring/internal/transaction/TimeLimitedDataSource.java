package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.SqlProduct;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The same connections with a limit for each reply of the server: if it has vanished, a thread would wait for a quarter of an
 * hour. The application, which shares the pool, gets them back without the limit.
 *
 * <p>They also read only committed rows, and wait for no others. InnoDB would return uncommitted rows at the lowest isolation level, and
 * would lock what it reads in a transaction at the highest.
 */
final class TimeLimitedDataSource extends DelegatingDataSource {

    /** What its connections implement, too. */
    interface Discardable {

        /** Ends the connection to the server instead of leaving it to the pool. */
        void discardOnClose();
    }

    private final int timeoutMillis;

    /** Known after the first connection, because the question costs a round trip. */
    private volatile boolean hasSuitableIsolation;

    TimeLimitedDataSource(DataSource source, Duration timeout) {
        super(source);
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        int previous = limit(connection);
        int isolation = isolate(connection, previous);
        AtomicBoolean isDiscarded = new AtomicBoolean();
        return (Connection) Proxy.newProxyInstance(
                Discardable.class.getClassLoader(),
                new Class<?>[] {Connection.class, Discardable.class},
                (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == Discardable.class) {
                        isDiscarded.set(true);
                        return null;
                    }
                    if (method.getName().equals("close")) {
                        if (isDiscarded.get()) {
                            abort(connection);
                        }
                        restoreIsolation(connection, isolation);
                        removeLimit(connection, previous);
                    }
                    Object result = call(connection, method, arguments);
                    if (result instanceof Statement statement) {
                        cancelInTime(statement, connection);
                    }
                    return result;
                });
    }

    /**
     * A process of PostgreSQL that waits for a lock outlives its connection, and the pool would open another one after each timeout.
     * Other databases end such a wait themselves, and H2 would keep the limit for the application's statements.
     */
    private void cancelInTime(Statement statement, Connection connection) throws SQLException {
        if ("PostgreSQL".equals(connection.getMetaData().getDatabaseProductName())) {
            statement.setQueryTimeout(timeoutMillis / 1_000 * 3 / 4);
        }
    }

    /** Returns the previous limit. */
    private int limit(Connection connection) throws SQLException {
        try {
            int previous = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, timeoutMillis);
            return previous;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the previous level, or {@code TRANSACTION_NONE} if that stays. */
    private int isolate(Connection connection, int previousLimit) throws SQLException {
        if (hasSuitableIsolation) {
            return Connection.TRANSACTION_NONE;
        }
        try {
            int level = SqlProduct.MYSQL.hasName(connection.getMetaData().getDatabaseProductName())
                    ? connection.getTransactionIsolation()
                    : Connection.TRANSACTION_NONE;
            if (level != Connection.TRANSACTION_READ_UNCOMMITTED && level != Connection.TRANSACTION_SERIALIZABLE) {
                hasSuitableIsolation = true;
                return Connection.TRANSACTION_NONE;
            }
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            return level;
        } catch (SQLException | RuntimeException e) {
            removeLimit(connection, previousLimit);
            connection.close();
            throw e;
        }
    }

    private static void restoreIsolation(Connection connection, int level) {
        try {
            if (level != Connection.TRANSACTION_NONE) {
                connection.setTransactionIsolation(level);
            }
        } catch (SQLException broken) {
            abort(connection);
        }
    }

    /** The pool notices it by the failure of the next call, which removes the limit. */
    private static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException unsupported) {
            // It stays in the pool.
        }
    }

    private static void removeLimit(Connection connection, int previous) {
        try {
            connection.setNetworkTimeout(Runnable::run, previous);
        } catch (SQLException broken) {
            // The pool does not use it again.
        }
    }

    private static @Nullable Object call(Connection connection, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(connection, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
