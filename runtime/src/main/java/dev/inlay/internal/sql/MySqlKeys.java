package dev.inlay.internal.sql;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Parts of statements for MySQL and MariaDB that find rows by their primary keys. */
public final class MySqlKeys {

    private MySqlKeys() {}

    /** A list of so many markers, in parentheses. */
    public static String markers(int count) {
        return "(?" + ", ?".repeat(count - 1) + ")";
    }

    /**
     * A delete that locks only the rows with these keys; a condition can follow. With {@code in}, the planner scans a small table despite
     * any hint, and then waits for the uncommitted rows of other transactions.
     *
     * @param keys an expression for each, such as a marker
     */
    public static String delete(String table, String column, List<String> keys) {
        return "delete " + table + " from (select " + keys.get(0) + " as wanted"
                + keys.stream().skip(1).map(key -> " union all select " + key).collect(Collectors.joining())
                + ") found straight_join " + table + " force index (primary) on " + table + "." + column
                + " = found.wanted";
    }

    /** The same for keys that are texts. */
    public static String deleteTexts(String table, String column, List<String> keys) {
        return delete(table, column, keys.stream().map(MySqlKeys::asText).toList());
    }

    /** A driver may send a text as bytes, which no index of a text could be used for. */
    public static String asText(String expression) {
        return "convert(" + expression + " using utf8mb4)";
    }

    /**
     * Checks a key before the server would cut it, or refuse it with the name of a column.
     *
     * @throws IllegalArgumentException if the key has more bytes in UTF-8
     */
    public static void checkLength(String subject, String key, int maxBytes) {
        int bytes = key.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > maxBytes) {
            throw new IllegalArgumentException(
                    subject + " has " + bytes + " bytes (expected: at most " + maxBytes + " in MySQL)");
        }
    }
}
