package dev.inlay.component.mysql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One connection. Not thread-safe; all methods block. */
final class Session {

    /** Work with a connection. */
    interface Work<T> {
        T with(Session session) throws SQLException;
    }

    /** Reads the current row. */
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final Connection connection;
    private final long maxPacket;

    Session(Connection connection, long maxPacket) {
        this.connection = connection;
        this.maxPacket = maxPacket;
    }

    Connection connection() {
        return connection;
    }

    /** The size of the largest statement. The server answers a larger one by closing the connection. */
    long maxPacket() {
        return maxPacket;
    }

    /** Returns the number of rows that have changed. */
    long update(String sql, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            return bind(statement, parameters).executeUpdate();
        }
    }

    <T> List<T> query(String sql, RowReader<T> reader, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = bind(statement, parameters).executeQuery()) {
            List<T> results = new ArrayList<>();
            while (rows.next()) {
                results.add(reader.read(rows));
            }
            return results;
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, @Nullable Object[] parameters)
            throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }

    /** Fails as a write would on a read-only server. Amazon Aurora marks its replicas by the second variable. */
    void checkWritable() throws SQLException {
        List<String> flags =
                query("SELECT CONCAT(@@global.read_only, ' ', @@global.innodb_read_only)", row -> row.getString(1));
        if (!flags.get(0).matches("(0|OFF) (0|OFF)")) {
            throw MySqlException.readOnly();
        }
    }

    /** Leaves no transaction open: if that is not certain, the connection is closed. */
    void rollBack() {
        try {
            update("ROLLBACK");
        } catch (SQLException e) {
            close();
        }
    }

    boolean isOpen() {
        try {
            return !connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    boolean responds() {
        try {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    void close() {
        try {
            connection.close();
        } catch (SQLException ignored) {
            // It is broken already.
        }
    }
}
