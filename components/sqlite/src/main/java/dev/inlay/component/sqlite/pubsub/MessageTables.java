package dev.inlay.component.sqlite.pubsub;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.sqlite.SqliteDatabase;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.pubsub.Subscription;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a broker: messages, consumer groups, and one delivery for each message and group. All methods block.
 *
 * <p>A delivery can be taken when it is due. Its owner moves that time on while it works; after a crash it passes. Messages
 * with the same key are taken in their order: while one belongs to another owner, the later ones wait.
 *
 * <p>Times are milliseconds since 1970. SQLite has one writer at a time, so ids are visible in their order.
 */
final class MessageTables {

    private static final List<String> STEPS = List.of(
            "CREATE TABLE messages (id INTEGER PRIMARY KEY AUTOINCREMENT, topic TEXT NOT NULL, data BLOB NOT NULL,"
                    + " metadata TEXT NOT NULL, message_key TEXT, published INTEGER NOT NULL, expires INTEGER)",
            "CREATE TABLE consumer_groups (topic TEXT NOT NULL, name TEXT NOT NULL, PRIMARY KEY (topic, name)) WITHOUT ROWID",
            "CREATE TABLE deliveries (topic TEXT NOT NULL, name TEXT NOT NULL, message INTEGER NOT NULL, message_key TEXT,"
                    + " owner TEXT NOT NULL DEFAULT '', due INTEGER NOT NULL DEFAULT 0,"
                    + " PRIMARY KEY (topic, name, message)) WITHOUT ROWID",
            "CREATE INDEX deliveries_message ON deliveries (message)",
            "CREATE INDEX deliveries_key ON deliveries (topic, name, message_key, message)"
                    + " WHERE message_key IS NOT NULL");

    private static final String COLUMNS = "SELECT m.id, m.data, m.metadata, d.message_key";

    private static final String OF_GROUP =
            " FROM deliveries d JOIN messages m ON m.id = d.message WHERE d.topic = ? AND d.name = ?"
                    + " AND (m.expires IS NULL OR m.expires > ?)";

    private static final int PAGE_ROWS = 100;
    private static final int PAGE_BYTES = 1 << 20;

    /** A stored message. */
    record Row(
            long id, byte[] data, String metadata, @Nullable String key) {

        long size() {
            return (long) data.length + metadata.length();
        }
    }

    /**
     * Which messages to read.
     *
     * @param after the id before the first one
     * @param upTo the id of the last one
     * @param bytes the message that reaches this size is the last one
     */
    record Selection(long after, long upTo, int count, long bytes) {}

    /** A consumer group of a topic. */
    record Group(String topic, String name) {}

    private MessageTables() {}

    static void migrate(SqliteDatabase database, Connection connection) throws SQLException {
        database.migrate(connection, "metadata", "pubsub-migrations", STEPS);
    }

    static void publish(
            Connection connection,
            String topic,
            byte[] data,
            String metadata,
            @Nullable String key,
            long now,
            @Nullable Long expires)
            throws SQLException {
        update(
                connection,
                "INSERT INTO messages (topic, data, metadata, message_key, published, expires) VALUES (?, ?, ?, ?, ?, ?)",
                topic,
                data,
                metadata,
                key,
                now,
                expires);
        update(
                connection,
                "INSERT INTO deliveries (topic, name, message, message_key)"
                        + " SELECT topic, name, last_insert_rowid(), ? FROM consumer_groups WHERE topic = ?",
                key,
                topic);
    }

    /** The first group of a topic also gets what was published before, so applications can start in any order. */
    static void createGroup(Connection connection, Group group) throws SQLException {
        int created = update(
                connection,
                "INSERT OR IGNORE INTO consumer_groups (topic, name) VALUES (?, ?)",
                group.topic(),
                group.name());
        if (created > 0) {
            update(
                    connection,
                    "INSERT INTO deliveries (topic, name, message, message_key)"
                            + " SELECT m.topic, ?, m.id, m.message_key FROM messages m WHERE m.topic = ?"
                            + " AND (SELECT count(*) FROM consumer_groups g WHERE g.topic = m.topic) = 1",
                    group.name(),
                    group.topic());
        }
    }

    /** The messages that this owner can take now, except those with certain keys. */
    static List<Row> available(
            Connection connection, Group group, String owner, long now, Selection selection, List<String> skippedKeys)
            throws SQLException {
        return rows(
                connection,
                selection.bytes(),
                COLUMNS + OF_GROUP
                        + " AND d.message > ? AND d.message <= ? AND d.due <= ? AND d.owner <> ?"
                        + " AND (d.message_key IS NULL OR (d.message_key NOT IN (SELECT value FROM json_each(?))"
                        + " AND NOT EXISTS (SELECT 1 FROM deliveries e INDEXED BY deliveries_key"
                        + " WHERE e.topic = d.topic AND e.name = d.name AND e.message_key = d.message_key"
                        + " AND e.message < d.message AND e.owner <> ? AND (e.due > ? OR (e.message <= ? AND EXISTS"
                        + " (SELECT 1 FROM messages x WHERE x.id = e.message AND (x.expires IS NULL OR x.expires > ?)))))))"
                        + " ORDER BY d.message LIMIT ?",
                group.topic(),
                group.name(),
                now,
                selection.after(),
                selection.upTo(),
                now,
                owner,
                new String(JsonCodec.standard().encode(skippedKeys), StandardCharsets.UTF_8),
                owner,
                now,
                selection.after(),
                now,
                selection.count());
    }

    /** A page of a group's messages after this id, also those that somebody is handling. */
    static List<Row> waiting(Connection connection, Group group, long now, long after, int limit) throws SQLException {
        return rows(
                connection,
                PAGE_BYTES,
                COLUMNS + OF_GROUP + " AND d.message > ? ORDER BY d.message LIMIT ?",
                group.topic(),
                group.name(),
                now,
                after,
                Math.min(limit, PAGE_ROWS));
    }

    static long countWaiting(Connection connection, Group group, long now) throws SQLException {
        try (PreparedStatement statement =
                        prepare(connection, "SELECT count(*)" + OF_GROUP, group.topic(), group.name(), now);
                ResultSet row = statement.executeQuery()) {
            return row.getLong(1);
        }
    }

    static Usage usage(Connection connection, Group group) throws SQLException {
        String sql = "SELECT count(*), sum(length(m.data) + length(m.metadata))"
                + " FROM deliveries d JOIN messages m ON m.id = d.message WHERE d.topic = ? AND d.name = ?";
        try (PreparedStatement statement = prepare(connection, sql, group.topic(), group.name());
                ResultSet row = statement.executeQuery()) {
            return new Usage(row.getLong(1), row.getLong(2));
        }
    }

    /** Gives a delivery to an owner. */
    static void assign(Connection connection, Group group, long message, String owner, long due) throws SQLException {
        update(
                connection,
                "UPDATE deliveries SET owner = ?, due = ? WHERE topic = ? AND name = ? AND message = ?",
                owner,
                due,
                group.topic(),
                group.name(),
                message);
    }

    /** Lets anybody take a delivery from a time on, unless another owner has it by now. */
    static void giveBack(Connection connection, Group group, long message, String owner, long due) throws SQLException {
        update(
                connection,
                "UPDATE deliveries SET owner = '', due = ? WHERE topic = ? AND name = ? AND message = ? AND owner = ?",
                due,
                group.topic(),
                group.name(),
                message,
                owner);
    }

    /** Moves the time on for all that an owner has. */
    static void renew(Connection connection, Group group, String owner, long due) throws SQLException {
        update(
                connection,
                "UPDATE deliveries SET due = ? WHERE topic = ? AND name = ? AND owner = ?",
                due,
                group.topic(),
                group.name(),
                owner);
    }

    /** Gives back all that an owner has. */
    static void release(Connection connection, Group group, String owner) throws SQLException {
        update(
                connection,
                "UPDATE deliveries SET due = 0, owner = '' WHERE topic = ? AND name = ? AND owner = ?",
                group.topic(),
                group.name(),
                owner);
    }

    static void acknowledge(Connection connection, Group group, long message) throws SQLException {
        update(
                connection,
                "DELETE FROM deliveries WHERE topic = ? AND name = ? AND message = ?",
                group.topic(),
                group.name(),
                message);
        update(
                connection,
                "DELETE FROM messages WHERE id = ? AND NOT EXISTS (SELECT 1 FROM deliveries WHERE message = ?)",
                message,
                message);
    }

    /** Deletes messages that have expired or are too old: nobody may come for them any more. Dead letters are never too old. */
    static void cleanUp(Connection connection, long now, Duration retention) throws SQLException {
        long oldest = now - retention.toMillis();
        update(
                connection,
                "DELETE FROM deliveries WHERE name <> ? AND message IN (SELECT id FROM messages WHERE published <= ?)",
                Subscription.DEAD_LETTER_GROUP,
                oldest);
        update(
                connection,
                "DELETE FROM messages WHERE expires <= ?"
                        + " OR (published <= ? AND NOT EXISTS (SELECT 1 FROM deliveries WHERE message = id))",
                now,
                oldest);
        update(connection, "DELETE FROM deliveries WHERE NOT EXISTS (SELECT 1 FROM messages WHERE id = message)");
    }

    private static List<Row> rows(Connection connection, long maxBytes, String sql, Object... parameters)
            throws SQLException {
        List<Row> found = new ArrayList<>();
        try (PreparedStatement statement = prepare(connection, sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            long bytes = 0;
            while (bytes < maxBytes && rows.next()) {
                Row row = new Row(rows.getLong(1), rows.getBytes(2), rows.getString(3), rows.getString(4));
                found.add(row);
                bytes += row.size();
            }
        }
        return found;
    }

    private static int update(Connection connection, String sql, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, parameters)) {
            return statement.executeUpdate();
        }
    }

    private static PreparedStatement prepare(Connection connection, String sql, @Nullable Object... parameters)
            throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }
}
