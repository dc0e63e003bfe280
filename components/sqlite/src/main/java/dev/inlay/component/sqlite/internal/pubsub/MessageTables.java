package dev.inlay.component.sqlite.internal.pubsub;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.sql.Session;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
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

    private static final String COLUMNS = "SELECT m.id, m.data, m.metadata, d.message_key, m.expires";

    private static final String OF_GROUP =
            " FROM deliveries d JOIN messages m ON m.id = d.message WHERE d.topic = ? AND d.name = ?"
                    + " AND (m.expires IS NULL OR m.expires > ?)";

    private static final int PAGE_ROWS = 100;
    private static final int PAGE_BYTES = 1 << 20;

    record StoredMessage(
            long id,
            byte[] data,
            String metadata,
            @Nullable String key,
            @Nullable Long expires) {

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

    static void migrate(SqliteDatabase database, Session session) throws SQLException {
        database.migrate(session.connection(), "metadata", "pubsub-migrations", STEPS);
    }

    static void publish(
            Session session,
            String topic,
            byte[] data,
            String metadata,
            @Nullable String key,
            long now,
            @Nullable Long expires)
            throws SQLException {
        session.update(
                "INSERT INTO messages (topic, data, metadata, message_key, published, expires) VALUES (?, ?, ?, ?, ?, ?)",
                topic,
                data,
                metadata,
                key,
                now,
                expires);
        session.update(
                "INSERT INTO deliveries (topic, name, message, message_key)"
                        + " SELECT topic, name, last_insert_rowid(), ? FROM consumer_groups WHERE topic = ?",
                key,
                topic);
    }

    /** The first group of a topic also gets what was published before, so applications can start in any order. */
    static void createGroup(Session session, Group group) throws SQLException {
        long created = session.update(
                "INSERT OR IGNORE INTO consumer_groups (topic, name) VALUES (?, ?)", group.topic(), group.name());
        if (created > 0) {
            session.update(
                    "INSERT INTO deliveries (topic, name, message, message_key)"
                            + " SELECT m.topic, ?, m.id, m.message_key FROM messages m WHERE m.topic = ?"
                            + " AND (SELECT count(*) FROM consumer_groups g WHERE g.topic = m.topic) = 1",
                    group.name(),
                    group.topic());
        }
    }

    /** The messages that this owner can take now, except those with certain keys. */
    static List<StoredMessage> available(
            Session session, Group group, String owner, long now, Selection selection, List<String> skippedKeys)
            throws SQLException {
        return rows(
                session,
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
    static List<StoredMessage> waiting(Session session, Group group, long now, long after, int limit)
            throws SQLException {
        return rows(
                session,
                PAGE_BYTES,
                COLUMNS + OF_GROUP + " AND d.message > ? ORDER BY d.message LIMIT ?",
                group.topic(),
                group.name(),
                now,
                after,
                Math.min(limit, PAGE_ROWS));
    }

    static List<String> topics(Session session, String group) throws SQLException {
        return session.query(
                "SELECT topic FROM consumer_groups WHERE name = ?", row -> row.require(0, String.class), group);
    }

    static long countWaiting(Session session, Group group, long now) throws SQLException {
        return session.query(
                        "SELECT count(*)" + OF_GROUP,
                        row -> row.require(0, Long.class),
                        group.topic(),
                        group.name(),
                        now)
                .get(0);
    }

    static Usage usage(Session session, Group group) throws SQLException {
        String sql = "SELECT count(*), coalesce(sum(length(m.data) + length(m.metadata)), 0)"
                + " FROM deliveries d JOIN messages m ON m.id = d.message WHERE d.topic = ? AND d.name = ?";
        return session.query(
                        sql,
                        row -> new Usage(row.require(0, Long.class), row.require(1, Long.class)),
                        group.topic(),
                        group.name())
                .get(0);
    }

    /** Gives a delivery to an owner. */
    static void assign(Session session, Group group, long message, String owner, long due) throws SQLException {
        session.update(
                "UPDATE deliveries SET owner = ?, due = ? WHERE topic = ? AND name = ? AND message = ?",
                owner,
                due,
                group.topic(),
                group.name(),
                message);
    }

    /** Lets anybody take a delivery from a time on, unless another owner has it by now. */
    static void giveBack(Session session, Group group, long message, String owner, long due) throws SQLException {
        session.update(
                "UPDATE deliveries SET owner = '', due = ? WHERE topic = ? AND name = ? AND message = ? AND owner = ?",
                due,
                group.topic(),
                group.name(),
                message,
                owner);
    }

    /** Moves the time on for all that an owner has. */
    static void renew(Session session, Group group, String owner, long due) throws SQLException {
        session.update(
                "UPDATE deliveries SET due = ? WHERE topic = ? AND name = ? AND owner = ?",
                due,
                group.topic(),
                group.name(),
                owner);
    }

    /** Gives back all that an owner has. The time shows {@link #cleanUp} that the group is in use. */
    static void release(Session session, Group group, String owner, long now) throws SQLException {
        session.update(
                "UPDATE deliveries SET due = ?, owner = '' WHERE topic = ? AND name = ? AND owner = ?",
                now,
                group.topic(),
                group.name(),
                owner);
    }

    static void acknowledge(Session session, Group group, long message) throws SQLException {
        session.update(
                "DELETE FROM deliveries WHERE topic = ? AND name = ? AND message = ?",
                group.topic(),
                group.name(),
                message);
        session.update(
                "DELETE FROM messages WHERE id = ? AND NOT EXISTS (SELECT 1 FROM deliveries WHERE message = ?)",
                message,
                message);
    }

    /**
     * Deletes expired messages, and the old ones of groups that have taken no waiting message within the retention: nobody may come for them any
     * more. Dead letters are never too old.
     *
     * @return how many deliveries were too old
     */
    static long cleanUp(Session session, long now, Duration retention) throws SQLException {
        long oldest = now - retention.toMillis();
        long abandoned = session.update(
                "DELETE FROM deliveries WHERE name <> ? AND message IN (SELECT id FROM messages WHERE published <= ?)"
                        + " AND (topic, name) NOT IN (SELECT topic, name FROM deliveries WHERE due > ?)",
                Subscription.DEAD_LETTER_GROUP,
                oldest,
                oldest);
        session.update(
                "DELETE FROM messages WHERE expires <= ?"
                        + " OR (published <= ? AND NOT EXISTS (SELECT 1 FROM deliveries WHERE message = id))",
                now,
                oldest);
        session.update("DELETE FROM deliveries WHERE NOT EXISTS (SELECT 1 FROM messages WHERE id = message)");
        return abandoned;
    }

    private static List<StoredMessage> rows(Session session, long maxBytes, String sql, Object... parameters)
            throws SQLException {
        if (maxBytes <= 0) {
            return List.of();
        }
        List<StoredMessage> found = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        session.queryWhile(
                sql,
                row -> {
                    StoredMessage stored = new StoredMessage(
                            row.require(0, Long.class),
                            row.require(1, byte[].class),
                            row.require(2, String.class),
                            row.get(3, String.class),
                            row.get(4, Long.class));
                    found.add(stored);
                    return bytes.addAndGet(stored.size()) < maxBytes;
                },
                parameters);
        return found;
    }
}
