package dev.inlay.component.sqlite.internal;

import dev.inlay.internal.jni.SqliteLibrary;
import dev.inlay.internal.sql.Session;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

/** Looks at the existing files of components that this process does not use. All methods block. */
public final class SqliteFiles {

    private SqliteFiles() {}

    /** The connection string with which a component only reads a file. */
    public static String readOnly(Path file) {
        return SqliteAddress.of(file).uri() + "?mode=ro";
    }

    /**
     * Whether a file with a write-ahead log has a connection. Each holds a shared lock as long as it is open, and the operating system
     * releases that of a killed process. False if that cannot be told, as for a file that this user may not write.
     */
    public static boolean isOpen(Path file) {
        SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
        try (Connection connection = connect(file, config)) {
            Session session = new Session(connection);
            session.execute("BEGIN EXCLUSIVE");
            session.execute("ROLLBACK");
            return false;
        } catch (SQLException e) {
            return (e.getErrorCode() & 0xff) == SQLiteErrorCode.SQLITE_BUSY.code;
        }
    }

    /** Whether the file of a broker has messages for a consumer group that were published since a time. */
    public static boolean hasWaitingMessages(Path file, String group, Instant since) throws SQLException {
        String sql = "SELECT 1 FROM consumer_groups g WHERE g.name = ?"
                + " AND EXISTS (SELECT 1 FROM deliveries d JOIN messages m ON m.id = d.message"
                + " WHERE d.topic = g.topic AND d.name = g.name AND m.published >= ?) LIMIT 1";
        try (Connection connection = connectToRead(file)) {
            return hasTable(connection, "consumer_groups")
                    && !new Session(connection)
                            .query(sql, row -> true, group, since.toEpochMilli())
                            .isEmpty();
        }
    }

    /** The topics in the file of a broker that have a consumer group other than these two. */
    public static List<String> topicsOfOtherGroups(Path file, String group, String otherGroup) throws SQLException {
        String sql = "SELECT DISTINCT topic FROM consumer_groups WHERE name NOT IN (?, ?)";
        try (Connection connection = connectToRead(file)) {
            return hasTable(connection, "consumer_groups")
                    ? new Session(connection).query(sql, row -> row.require(0, String.class), group, otherGroup)
                    : List.of();
        }
    }

    /** Whether the file of a state store has such a key. Stops at the first, and so is quick enough not to count for {@link #isOpen}. */
    public static boolean hasKey(Path file, String table, Predicate<String> wanted) throws SQLException {
        try (Connection connection = connectToRead(file);
                Statement statement = connection.createStatement()) {
            if (!hasTable(connection, table)) {
                return false;
            }
            try (ResultSet keys =
                    statement.executeQuery("SELECT key FROM " + statement.enquoteIdentifier(table, true))) {
                while (keys.next()) {
                    if (wanted.test(keys.getString(1))) {
                        return true;
                    }
                }
                return false;
            }
        }
    }

    private static boolean hasTable(Connection connection, String table) throws SQLException {
        String sql = "SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = ? COLLATE NOCASE";
        return !new Session(connection).query(sql, row -> true, table).isEmpty();
    }

    private static Connection connectToRead(Path file) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        return connect(file, config);
    }

    private static Connection connect(Path file, SQLiteConfig config) throws SQLException {
        SqliteLibrary.load();
        // Outlasts a process that only looks at the file, as this one does.
        config.setBusyTimeout(1_000);
        return config.createConnection("jdbc:sqlite:" + SqliteAddress.of(file).uri());
    }
}
