package dev.inlay.component.mysql;

import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import java.math.BigInteger;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a transaction that the application has begun, as it was before a call.
 *
 * @param place the server and the database
 * @param lastInsertId which a new row of state would replace
 */
record CallerSession(
        String place, String timeZone, String sqlMode, String characterSet, long maxPacket, BigInteger lastInsertId) {

    private static final String PLACE = "CONCAT_WS('/', " + MySqlProbes.SERVER + ", HEX(DATABASE()))";

    static String place(Session session) throws SQLException {
        return session.query("SELECT " + PLACE, row -> row.require(0, String.class))
                .get(0);
    }

    static CallerSession of(Session session) throws SQLException {
        return session.query(
                        "SELECT " + PLACE
                                + ", @@time_zone, @@sql_mode, @@character_set_client, @@max_allowed_packet, LAST_INSERT_ID()",
                        row -> new CallerSession(
                                row.require(0, String.class),
                                row.require(1, String.class),
                                row.require(2, String.class),
                                row.require(3, String.class),
                                row.require(4, Long.class),
                                new BigInteger(row.require(5, String.class))))
                .get(0);
    }

    /** Runs work with the settings that the statements rely on, and then restores those of the application. */
    <T> @Nullable T run(Session session, Work<T> work) throws SQLException {
        if (!characterSet.equals("utf8mb4")) {
            throw new IllegalStateException("the connection of the caller's transaction has the character set "
                    + characterSet + ", which would change keys and values (expected: utf8mb4)");
        }
        session.limitPacket(maxPacket);
        session.execute("SET " + MySqlConnector.MODE_AND_ZONE);
        T result;
        try {
            result = work.run(session);
        } catch (SQLException | RuntimeException e) {
            try {
                restore(session);
            } catch (SQLException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
        restore(session);
        return result;
    }

    private void restore(Session session) throws SQLException {
        session.update("SET time_zone = ?, sql_mode = ?, last_insert_id = " + lastInsertId, timeZone, sqlMode);
    }
}
