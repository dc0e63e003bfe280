package dev.inlay.internal.sql;

import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A statement as JDBC takes it; see {@link Sql}.
 *
 * @param sql with {@code ?} for each parameter
 * @param indexes which parameter each of these takes; empty if they take them in order
 */
record Markers(String sql, List<Integer> indexes) {

    /** An identifier may contain a dollar sign, too. */
    private static final Pattern NUMBERED = Pattern.compile("(?<!\\w)\\$(\\d+)");

    static Markers inOrder(String sql) {
        return new Markers(sql, List.of());
    }

    static Markers of(String sql) {
        List<Integer> indexes = NUMBERED.matcher(sql)
                .results()
                .map(marker -> Integer.parseInt(marker.group(1)) - 1)
                .toList();
        return new Markers(NUMBERED.matcher(sql).replaceAll("?"), indexes);
    }

    /** The server infers the type of a null. A {@link JDBCType} stands for a null of that type. */
    void bind(PreparedStatement statement, @Nullable Object[] parameters) throws SQLException {
        int count = indexes.isEmpty() ? parameters.length : indexes.size();
        for (int position = 0; position < count; position++) {
            Object value = parameters[indexes.isEmpty() ? position : indexes.get(position)];
            if (value == null) {
                statement.setNull(position + 1, Types.NULL);
            } else if (value instanceof JDBCType type) {
                statement.setNull(position + 1, type.getVendorTypeNumber());
            } else {
                statement.setObject(position + 1, value);
            }
        }
    }
}
