package dev.inlay.component.postgres.internal;

import dev.inlay.binding.BindingException;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps what the SQL of one caller does to a session from the next caller. */
final class SessionReset {

    private static final String IN_TRANSACTION = "25001";

    /** As much of {@code DISCARD ALL} as is allowed in a transaction. Deferred triggers must run with the caller's settings. */
    private static final String BEFORE_COMMIT = "set constraints all immediate; close all; reset session authorization;"
            + " reset role; reset all; unlisten *; select pg_advisory_unlock_all(); discard temp; discard sequences";

    /** The role is last, because it may lack the right to change the others. */
    private static final String SESSION_SETTINGS = """
            select name, current_setting(name) from (
              select name, 0 from pg_settings where source = 'session' and not starts_with(name, 'transaction_')
              union all values ('session_authorization', 1), ('role', 2)) as settings (name, position)
            order by position""";

    private SessionReset() {}

    /**
     * Does the work in a transaction behind a pooler, whose session another client has after the commit. The session then has its former
     * settings: those of the pooler's {@code connect_query} are no defaults, so a reset alone would remove them.
     *
     * @param ownSettings a statement that precedes the work
     */
    static <T> @Nullable T behindPooler(Session session, String ownSettings, Work<T> work) throws SQLException {
        return session.transaction(open -> {
            Map<String, String> former = settingsOf(open);
            open.execute(ownSettings);
            T result = work.run(open);
            open.execute(BEFORE_COMMIT + "; " + ServerSettings.statement(former, false));
            return result;
        });
    }

    /** What statements have set in the session, in an order in which it can be set again. Modifiable. */
    static Map<String, String> settingsOf(Session session) throws SQLException {
        Map<String, String> settings = new LinkedHashMap<>();
        session.query(SESSION_SETTINGS, row -> Map.entry(row.require(0, String.class), row.require(1, String.class)))
                .forEach(setting -> settings.put(setting.getKey(), setting.getValue()));
        return settings;
    }

    /** Does the work, and resets the session. Fails if the work has left a transaction open, which is rolled back. */
    static <T> @Nullable T after(Session session, Work<T> work) throws SQLException {
        T result;
        try {
            result = work.run(session);
        } catch (SQLException | RuntimeException e) {
            discard(session);
            throw e;
        }
        // Otherwise the outcome of the work stands, whatever happens to its connection.
        if (IN_TRANSACTION.equals(discard(session))) {
            throw BindingException.invalidRequest(
                    "sql has left a transaction open, which was rolled back (expected: BEGIN and COMMIT in the same call)");
        }
        return result;
    }

    /** Closes the connection if the reset fails, and then returns the SQLSTATE. The pool drops a connection that is closed. */
    private static @Nullable String discard(Session session) {
        try {
            session.execute("discard all");
            return null;
        } catch (SQLException e) {
            session.close();
            return e.getSQLState();
        }
    }
}
