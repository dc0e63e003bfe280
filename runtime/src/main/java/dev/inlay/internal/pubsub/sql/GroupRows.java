package dev.inlay.internal.pubsub.sql;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the consumer groups of a broker. A topic without a subscriber gets a placeholder group, which keeps its messages and becomes its
 * first group. All methods block.
 *
 * @param groups the table of the groups
 * @param messages the table of the messages
 * @param orLock the end of an insert that locks the row with the same topic and name instead of failing
 */
public record GroupRows(String groups, String messages, String orLock) {

    private static final String PLACEHOLDER = "inlay-first-subscriber";

    /** Returns the id of a group, which it creates if necessary. */
    public int group(Session session, String topic, String name) throws SQLException {
        Integer known = read(session, topic).get(name);
        return known != null
                ? known
                : Objects.requireNonNull(
                        session.transaction(open -> create(open, topic, name).get(name)));
    }

    /** Lets the topic keep its messages if it has no group yet, and returns the ids of its groups by name. */
    public @Nullable Map<String, Integer> reserve(Session session, String topic) throws SQLException {
        Map<String, Integer> known = read(session, topic);
        // A release that does not know the placeholder has left it beside its group.
        return known.isEmpty() || (known.containsKey(PLACEHOLDER) && known.size() > 1)
                ? session.transaction(open -> create(open, topic, null))
                : known;
    }

    /** The placeholder is also the lock of its topic, so that it never appears beside a group that is being created. */
    private Map<String, Integer> create(Session session, String topic, @Nullable String name) throws SQLException {
        String insert = "insert into " + groups + " (topic, name) values (?, ?) " + orLock;
        session.update(insert, topic, PLACEHOLDER);
        Map<String, Integer> known = read(session, topic);
        Integer placeholder = known.get(PLACEHOLDER);
        if (known.size() > 1) {
            session.update("delete from " + messages + " where group_id = ?", placeholder);
            session.update("delete from " + groups + " where id = ?", placeholder);
            if (name != null) {
                session.update(insert, topic, name);
            }
        } else if (name != null) {
            session.update("update " + groups + " set name = ? where id = ?", name, placeholder);
        }
        return read(session, topic);
    }

    /** The ids by name. */
    private Map<String, Integer> read(Session session, String topic) throws SQLException {
        List<Map.Entry<String, Integer>> rows = session.query(
                "select name, id from " + groups + " where topic = ?",
                row -> Map.entry(row.require(0, String.class), row.require(1, Integer.class)),
                topic);
        return rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
