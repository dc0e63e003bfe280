package dev.inlay.component.mysql;

import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a transaction that the application has begun, as it was before a call.
 *
 * @param place the run of the server and the database
 */
record CallerSession(String place, String timeZone, String sqlMode, String characterSet, long maxPacket) {

    private static final String PLACE = "CONCAT_WS('/', " + MySqlProbes.SERVER_RUN + ", HEX(DATABASE()))";

    static String place(Session session) throws SQLException {
        return session.query("SELECT " + PLACE, row -> row.require(0, String.class))
                .get(0);
    }

    static CallerSession of(Session session) throws SQLException {
        return session.query(
                        "SELECT " + PLACE + ", @@time_zone, @@sql_mode, @@character_set_client, @@max_allowed_packet",
                        row -> new CallerSession(
                                row.require(0, String.class),
                                row.require(1, String.class),
                                row.require(2, String.class),
                                row.require(3, String.class),
                                row.require(4, Long.class)))
                .get(0);
    }

    /** Runs work with the settings that the statements rely on, and then restores those of the application. */
    <T> @Nullable T run(Session session, Work<T> work) throws SQLException {
        if (!characterSet.equals("utf8mb4")) {
            throw new IllegalStateException("the connection of the caller's transaction has the character set "
                    + characterSet + ", which would change keys and values (expected: utf8mb4)");
        }
        session.limitPacket(maxPacket);
        apply(session, "+00:00", sqlMode.isEmpty() ? "STRICT_ALL_TABLES" : sqlMode + ",STRICT_ALL_TABLES");
        T result;
        try {
            result = work.run(session);
        } catch (SQLException | RuntimeException e) {
            try {
                apply(session, timeZone, sqlMode);
            } catch (SQLException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
        apply(session, timeZone, sqlMode);
        return result;
    }

    private static void apply(Session session, String zone, String mode) throws SQLException {
        session.update("SET time_zone = ?, sql_mode = ?", zone, mode);
    }
}
