package dev.inlay.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlProvider;

/** Runs callbacks on one connection. A {@code SingleConnectionDataSource} would bind that connection to Spring's transaction of the thread. */
public final class ConnectionTemplate extends JdbcTemplate {

    private final Connection connection;

    private ConnectionTemplate(Connection connection) {
        this.connection = connection;
    }

    public static JdbcTemplate of(CallerConnection given) {
        return new ConnectionTemplate(given.connection());
    }

    @Override
    public <T> @Nullable T execute(ConnectionCallback<T> callback) {
        try {
            return callback.doInConnection(connection);
        } catch (SQLException e) {
            throw translateException(
                    "ConnectionCallback", callback instanceof SqlProvider named ? named.getSql() : null, e);
        }
    }
}
