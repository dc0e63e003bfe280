package dev.inlay.internal.sql;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of a table in MySQL or MariaDB that meet a condition. Their keys are read first, because a change would lock each row that it
 * looks at, and would wait for those that transactions of the application have locked. All methods block.
 *
 * @param key the primary key, a text
 * @param condition begins with {@code where}; may be empty
 */
public record MySqlRows(String table, String key, String condition, List<Object> parameters) {

    /** So many of the longest keys fit into the smallest usual packet, of 4 MiB. */
    public static final int PAGE_ROWS = 500;

    /** Changes the rows with some keys, and returns their number. */
    public interface Change {
        long of(List<Object> keys) throws SQLException;
    }

    /** Deletes page after page until no row is left or the limit is reached, and returns the number of rows. */
    public long delete(Session session, long limit) throws SQLException {
        return change(session, limit, keys -> deleteAmong(session, keys));
    }

    /** Deletes those of the rows that have one of at most {@link #PAGE_ROWS} keys. */
    public long deleteAmong(Session session, List<Object> keys) throws SQLException {
        return session.update(
                MySqlKeys.deleteTexts(table, key, Collections.nCopies(keys.size(), "?")) + condition,
                Stream.concat(keys.stream(), parameters.stream()).toArray());
    }

    /** The same as {@link #delete} for another change, which must make a row fail the condition. */
    public long change(Session session, long limit, Change change) throws SQLException {
        String page = "select " + key + " from " + table + condition + " limit " + PAGE_ROWS;
        long changed = 0;
        List<Object> keys = List.of();
        List<Object> previous;
        do {
            previous = keys;
            keys = session.query(page, row -> row.require(0, String.class), parameters.toArray());
            changed += keys.isEmpty() ? 0 : change.of(keys);
            // The same page again has keys that cannot be changed, such as bytes that are no text.
        } while (keys.size() == PAGE_ROWS && changed < limit && !keys.equals(previous));
        return changed;
    }
}
