package dev.inlay.component.postgres;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the init SQL of the application's pool makes of a new session.
 *
 * @param settings those that it has set, with the role last
 * @param defaultPath the search path of a client that chooses none; null if there is no init SQL, so that any session can tell
 */
record Baseline(Map<String, String> settings, @Nullable String defaultPath) {

    static final Baseline NONE = new Baseline(Map.of(), null);

    /** Executes the statements. */
    static Baseline initialize(Session session, List<String> initSql) throws SQLException {
        if (initSql.isEmpty()) {
            return NONE;
        }
        String defaultPath = NONE.defaultPath(session);
        for (String statement : initSql) {
            session.execute(statement);
        }
        Map<String, String> settings = SessionReset.settingsOf(session);
        settings.remove("session_authorization");
        return new Baseline(settings, defaultPath);
    }

    /** Only tries the statements out, because the next transaction may have another session, and another client this one. */
    static Baseline behindPooler(Session session, List<String> initSql) throws SQLException {
        if (initSql.isEmpty()) {
            return NONE;
        }
        // Without what other clients have left in the session.
        session.execute("begin; reset role; reset all");
        Baseline baseline = initialize(session, initSql);
        session.execute("rollback");
        return baseline;
    }

    String defaultPath(Session session) throws SQLException {
        return defaultPath != null
                ? defaultPath
                : session.query(
                                "select case source when 'client' then boot_val else reset_val end from pg_settings where name = 'search_path'",
                                row -> row.require(0, String.class))
                        .get(0);
    }

    /** The statement that gives a setting the value that it had in the new session. */
    String reset(String name) {
        String value = settings.get(name);
        return value == null ? "reset " + name : ServerSettings.statement(Map.of(name, value), false);
    }
}
