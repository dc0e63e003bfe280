package dev.inlay.internal.sql;

import java.util.Collections;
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

    /** The same for so many keys that are parameters. A driver may send a text as bytes, which no index of a text could be used for. */
    public static String deleteTexts(String table, String column, int count) {
        return delete(table, column, Collections.nCopies(count, "convert(? using utf8mb4)"));
    }
}
