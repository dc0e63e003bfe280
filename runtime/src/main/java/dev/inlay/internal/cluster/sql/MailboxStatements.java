package dev.inlay.internal.cluster.sql;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/**
 * The statements for the mailbox table that differ between databases. The table has the columns {@code id}, a text in ASCII, and {@code
 * frames}. Each method is atomic, and blocks.
 */
public interface MailboxStatements {

    /** It has its own version mark, because releases without a mailbox refuse a newer format of the other tables. */
    SqlFormat format();

    /** Skips a row whose id exists. */
    long insert(Session session, List<String> ids, List<byte[]> frames) throws SQLException;

    /** @param read gets the id and the frames */
    <T> List<T> read(Session session, List<String> ids, Function<Row, T> read) throws SQLException;

    /** Returns how many rows it has deleted. */
    long delete(Session session, List<String> ids) throws SQLException;

    /** See {@link dev.inlay.internal.cluster.mailbox.MailboxStore#compact}. */
    default void compact(Session session) throws SQLException {}
}
