package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import java.util.List;
import java.util.Locale;

/**
 * The tables of the component. One row is one message for one consumer group; it is deleted when the group has handled it.
 *
 * <p>{@code due_at} is empty until a member takes the message, and then the time when another member may take it: the end of the
 * lease, or the next attempt after a failure. Messages with the same key have the same {@code lane}, a hash of the key. At most one
 * message of a lane has a {@code due_at}, which the unique index guarantees; the others of its lane wait.
 *
 * @param groups the table of consumer groups, with schema and prefix
 * @param messages the table of messages
 * @param version the table with the number of steps that have been executed
 */
record BrokerSchema(String groups, String messages, String version) {

    static BrokerSchema withPrefix(String prefix) {
        return new BrokerSchema(prefix + "pubsub_groups", prefix + "pubsub_messages", prefix + "pubsub_version");
    }

    /** The channel of notifications: each prefix has its own. In lower case, as PostgreSQL reads names in statements. */
    String channel() {
        // LISTEN cuts a long name, and pg_notify refuses it.
        return Identifiers.truncate(messages.replace('.', '_').toLowerCase(Locale.ROOT));
    }

    SqlFormat format() {
        return new SqlFormat("the table " + messages, VersionMark.rows(version, "step"), steps());
    }

    /** All tables, separated by commas. */
    String tables() {
        return version + ", " + groups + ", " + messages;
    }

    /** Add steps at the end, and never change one that was released. */
    private List<List<String>> steps() {
        String name = messages.substring(messages.indexOf('.') + 1);
        return List.of(List.of("""
                create table %s (
                  id integer generated always as identity primary key,
                  topic text not null,
                  name text not null,
                  unique (topic, name)
                );
                create table %s (
                  group_id integer not null,
                  id bigint generated always as identity,
                  lane integer,
                  due_at timestamptz,
                  attempts integer not null default 0,
                  expires_at timestamptz,
                  metadata text not null,
                  data bytea not null,
                  primary key (group_id, id)
                ) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000);
                create index %s_new on %s (group_id, id) where due_at is null and lane is null;
                create index %s_new_by_lane on %s (group_id, lane, id) where due_at is null and lane is not null;
                create index %s_due on %s (group_id, due_at) where due_at is not null;
                create unique index %s_lane on %s (group_id, lane) where due_at is not null and lane is not null;
                create index %s_expiry on %s (expires_at) where expires_at is not null""".formatted(
                groups, messages, name, messages, name, messages, name, messages, name, messages, name, messages)));
    }
}
