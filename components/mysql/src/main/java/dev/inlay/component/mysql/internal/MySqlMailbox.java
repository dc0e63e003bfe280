package dev.inlay.component.mysql.internal;

import dev.inlay.internal.cluster.sql.MailboxStatements;
import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** The mailbox table in InnoDB. */
record MySqlMailbox(String table) implements MailboxStatements {

    /** Add steps at the end, and never change one that was released. */
    @Override
    public SqlFormat format() {
        return new SqlFormat(
                "the table " + table, ServerAccess.versionMark(table + "_version"), List.of(List.of("""
                create table if not exists %s (
                  id varbinary(255) not null primary key,
                  frames mediumblob not null
                ) engine = InnoDB row_format = dynamic""".formatted(
                                table))));
    }

    @Override
    public long insert(Session session, List<String> ids, List<byte[]> frames) throws SQLException {
        List<Object> parameters = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            parameters.add(ids.get(i));
            parameters.add(frames.get(i));
        }
        return session.update(
                "insert into " + table + " (id, frames) values "
                        + String.join(", ", Collections.nCopies(ids.size(), "(?, ?)"))
                        + " on duplicate key update id = id",
                parameters.toArray());
    }

    @Override
    public <T> List<T> read(Session session, List<String> ids, Function<Row, T> read) throws SQLException {
        // With "in", the planner scans a table that has few live rows, and with them all deleted ones that wait for the
        // purge.
        return session.query(
                "select id, frames from (select ? as wanted" + " union all select ?".repeat(ids.size() - 1)
                        + ") found straight_join " + table + " force index (primary) on id = cast(wanted as binary)",
                read,
                ids.toArray());
    }

    @Override
    public long delete(Session session, List<String> ids) throws SQLException {
        return session.update(
                MySqlKeys.delete(table, "id", Collections.nCopies(ids.size(), "cast(? as binary)")), ids.toArray());
    }
}
