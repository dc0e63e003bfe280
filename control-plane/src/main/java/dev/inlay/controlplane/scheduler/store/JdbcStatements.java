package dev.inlay.controlplane.scheduler.store;

import dev.inlay.job.internal.sql.Statements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The statements of one connection. Each is compiled once, which takes longer than to execute it. Blocking; for one thread at a
 * time.
 */
final class JdbcStatements implements Statements {

    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    JdbcStatements(Connection connection) {
        this.connection = connection;
    }

    private record JdbcBinder(PreparedStatement statement) implements Binder {

        @Override
        public void setKey(int index, String key) throws SQLException {
            statement.setString(index, key);
        }

        @Override
        public void setString(int index, String text) throws SQLException {
            statement.setString(index, text);
        }

        @Override
        public void setLong(int index, long number) throws SQLException {
            statement.setLong(index, number);
        }

        @Override
        public void setInt(int index, int number) throws SQLException {
            statement.setInt(index, number);
        }

        @Override
        public void setBytes(int index, byte @Nullable [] bytes) throws SQLException {
            statement.setBytes(index, bytes);
        }
    }

    private record JdbcRow(ResultSet rows) implements Row {

        @Override
        public String getKey(String column) throws SQLException {
            return rows.getString(column);
        }

        @Override
        public String getString(String column) throws SQLException {
            return rows.getString(column);
        }

        @Override
        public long getLong(String column) throws SQLException {
            return rows.getLong(column);
        }

        @Override
        public byte @Nullable [] getBytes(String column) throws SQLException {
            return rows.getBytes(column);
        }
    }

    Connection connection() {
        return connection;
    }

    private PreparedStatement prepare(String sql) throws SQLException {
        PreparedStatement known = prepared.get(sql);
        if (known == null) {
            known = connection.prepareStatement(sql);
            prepared.put(sql, known);
        }
        return known;
    }

    @Override
    public <T> List<T> query(String sql, Parameters parameters, RowReader<T> reader) throws SQLException {
        PreparedStatement statement = prepare(sql);
        parameters.set(new JdbcBinder(statement));
        try (ResultSet rows = statement.executeQuery()) {
            List<T> result = new ArrayList<>();
            while (rows.next()) {
                result.add(reader.read(new JdbcRow(rows)));
            }
            return result;
        }
    }

    @Override
    public int update(String sql, Parameters parameters) throws SQLException {
        PreparedStatement statement = prepare(sql);
        parameters.set(new JdbcBinder(statement));
        return statement.executeUpdate();
    }

    @Override
    public int[] updateAll(String sql, List<Parameters> parameters) throws SQLException {
        PreparedStatement statement = prepare(sql);
        statement.clearBatch();
        for (Parameters each : parameters) {
            each.set(new JdbcBinder(statement));
            statement.addBatch();
        }
        return statement.executeBatch();
    }
}
