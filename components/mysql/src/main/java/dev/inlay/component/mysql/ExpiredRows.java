package dev.inlay.component.mysql;

import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.List;

/**
 * The rows of a table that a cleanup deletes. Their keys are read first, because a delete would lock each row that it looks at, and would wait
 * for those that transactions of the application have locked.
 *
 * @param key the primary key, a text
 */
record ExpiredRows(String table, String key, String condition) {

    /** So many of the longest keys fit into a packet of 1 MiB. */
    private static final int PAGE_ROWS = 250;

    /** Deletes some of them, and returns their number. Blocks. */
    long deletePage(Session session) throws SQLException {
        List<String> keys = session.query(
                "select " + key + " from " + table + " where " + condition + " limit " + PAGE_ROWS,
                row -> row.require(0, String.class));
        return keys.isEmpty()
                ? 0
                : session.update(
                        MySqlKeys.deleteTexts(table, key, keys.size()) + " where " + condition, keys.toArray());
    }
}
