package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a transaction that the application has begun, as it was before a call.
 *
 * <p>ProxySQL keeps a session on one connection for good once a statement reads a variable, or sets one that it does not track or to an
 * expression. So no statement here has an at sign, and only literals are set.
 *
 * @param place the server and the database
 * @param lastInsertId which a new row of state would replace
 */
record CallerSession(String place, String characterSet, BigInteger lastInsertId) {

    private static final String PLACE = "CONCAT_WS('/', " + MySqlProbes.PROCESS + ", HEX(DATABASE()))";

    /** What a connection of the store itself finds. */
    record Store(String place, long maxPacket) {

        static Store of(Session session) throws SQLException {
            return session.query(
                            "SELECT " + PLACE + ", @@max_allowed_packet",
                            row -> new Store(row.require(0, String.class), row.require(1, Long.class)))
                    .get(0);
        }
    }

    static CallerSession of(Session session) throws SQLException {
        return session.query(
                        "SELECT " + PLACE + ", CHARSET('a'), LAST_INSERT_ID()",
                        row -> new CallerSession(
                                row.require(0, String.class),
                                row.require(1, String.class),
                                new BigInteger(row.require(2, String.class))))
                .get(0);
    }

    boolean isOnServerOf(String otherPlace) {
        return place.split("/", 2)[0].equals(otherPlace.split("/", 2)[0]);
    }

    void checkCharacterSet() {
        if (!characterSet.equals("utf8mb4")) {
            throw new IllegalStateException("the connection of the caller's transaction has the character set "
                    + characterSet + ", which would change keys and values (expected: utf8mb4)");
        }
    }

    /** Runs work that may insert rows, and then restores the id that the application has generated last. */
    <T> @Nullable T keepingInsertId(Session session, Work<T> work) throws SQLException {
        return runAndRestore(session, work, "SELECT LAST_INSERT_ID(" + lastInsertId + ")");
    }

    /** Runs work in strict mode and UTC, and then restores the settings of the application. */
    static <T> @Nullable T withOwnSettings(Session session, Work<T> work) throws SQLException {
        Map<String, String> before = new HashMap<>();
        session.queryWhile("SHOW VARIABLES WHERE Variable_name IN ('time_zone', 'sql_mode')", row -> {
            before.put(row.require(0, String.class), Objects.requireNonNullElse(row.get(1, String.class), ""));
            return true;
        });
        String mode = Objects.requireNonNull(before.get("sql_mode"));
        String zone = Objects.requireNonNull(before.get("time_zone"));
        session.execute(MySqlConnector.setModeAndZone(mode));
        return runAndRestore(
                session, work, "SET sql_mode = " + SqlLiterals.of(mode) + ", time_zone = " + SqlLiterals.of(zone));
    }

    private static <T> @Nullable T runAndRestore(Session session, Work<T> work, String restore) throws SQLException {
        T result;
        try {
            result = work.run(session);
        } catch (SQLException | RuntimeException e) {
            try {
                session.execute(restore);
            } catch (SQLException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
        session.execute(restore);
        return result;
    }
}
