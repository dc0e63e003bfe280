package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.SqlFormat;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The tables of {@link MySqlMessages}. Times are microseconds since 1970.
 *
 * <p>{@code due_at} is {@link #NEW} until a member takes the message, and then the time when another member may take it: the end of the
 * lease, or the next attempt after a failure. Messages with the same key have the same {@code lane}, a hash of the key. {@code nonce} is the
 * {@linkplain Run.Entry#fingerprint fingerprint}. The indexes have all that is needed to choose messages.
 */
record MessageSchema(String prefix) {

    static final long NEW = 0;

    /** The lane of messages without a key. No hash has this value. */
    static final long NO_LANE = 1L << 31;

    /** Of a topic, and of a group's name. Both share an index entry. */
    static final int MAX_NAME_BYTES = 1_536;

    String groups() {
        return prefix + "pubsub_groups";
    }

    String messages() {
        return prefix + "pubsub_messages";
    }

    /** The planner would scan a table that it has last seen empty, and a change would then wait for the rows of others. */
    String messagesBy(String index) {
        return messages() + " force index (" + index + ")";
    }

    /** All tables, separated by commas. */
    String tables() {
        return prefix + "pubsub_version, " + groups() + ", " + messages();
    }

    /** A condition for rows with these ids. */
    static String withIds(Collection<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", ", " where id in (", ")"));
    }

    /** Add steps at the end, and never change one that was released. */
    SqlFormat format() {
        return new SqlFormat(
                "the table " + messages(),
                ServerAccess.versionMark(prefix + "pubsub_version"),
                List.of(List.of("""
                        create table if not exists %s (
                          id integer not null auto_increment primary key,
                          topic varbinary(1536) not null,
                          name varbinary(1536) not null,
                          unique key by_name (topic, name)
                        ) engine = InnoDB row_format = dynamic""".formatted(groups()), """
                        create table if not exists %s (
                          id bigint not null auto_increment primary key,
                          group_id integer not null,
                          lane bigint not null,
                          due_at bigint not null,
                          attempts integer not null,
                          nonce bigint not null,
                          bytes bigint not null,
                          expires_at bigint,
                          metadata longblob not null,
                          data longblob not null,
                          index by_due (group_id, due_at, id, lane, bytes),
                          index by_lane (group_id, lane, due_at, id, bytes),
                          index by_expiry (expires_at)
                        ) engine = InnoDB row_format = dynamic""".formatted(messages()))));
    }
}
