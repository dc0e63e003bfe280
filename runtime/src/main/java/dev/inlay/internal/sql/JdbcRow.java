package dev.inlay.internal.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/** The row on which a result set stands. */
record JdbcRow(ResultSet result) implements Row {

    /** Carries a failure of the driver through a reader, which cannot throw it. */
    static final class ReadFailure extends RuntimeException {

        private static final long serialVersionUID = 1;

        final SQLException failure;

        ReadFailure(SQLException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    @Override
    public <T> @Nullable T get(int index, Class<T> type) {
        try {
            Object value = value(index + 1, type);
            // Only these cannot be null themselves. In SQLite the question is a native call.
            boolean isPrimitive = value instanceof Number || value instanceof Boolean;
            return isPrimitive && result.wasNull() ? null : type.cast(value);
        } catch (SQLException e) {
            throw new ReadFailure(e);
        }
    }

    @Override
    public <T> @Nullable T get(String column, Class<T> type) {
        try {
            return get(result.findColumn(column) - 1, type);
        } catch (SQLException e) {
            throw new ReadFailure(e);
        }
    }

    /** The drivers disagree about which conversions {@code getObject} makes. */
    private @Nullable Object value(int column, Class<?> type) throws SQLException {
        if (type == String.class) {
            return result.getString(column);
        }
        if (type == byte[].class) {
            return result.getBytes(column);
        }
        if (type == Long.class) {
            return result.getLong(column);
        }
        if (type == Integer.class) {
            return result.getInt(column);
        }
        if (type == Boolean.class) {
            return result.getBoolean(column);
        }
        if (type == Instant.class) {
            OffsetDateTime time = result.getObject(column, OffsetDateTime.class);
            return time == null ? null : time.toInstant();
        }
        return type.isArray() && result.getObject(column) instanceof java.sql.Array array
                ? array.getArray()
                : result.getObject(column);
    }
}
