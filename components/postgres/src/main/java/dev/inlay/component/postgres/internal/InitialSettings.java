package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * What the init SQL of the application's pool makes of a new session.
 *
 * @param settings those that it has set, with the role last
 * @param defaultPaths the search paths that a client may get who chooses none; empty if there is no init SQL, so that any session can tell
 */
record InitialSettings(Map<String, String> settings, List<String> defaultPaths) {

    static final InitialSettings NONE = new InitialSettings(Map.of(), List.of());

    /** The first can be from the {@code connect_query} of a pooler. The login of this session may hide the default of its role or database. */
    private static final String DEFAULT_PATHS = """
    select unnest(array_remove(array[
      case source when 'session' then setting end,
      case when source <> 'client' then reset_val else coalesce((
        select substring(item from '=(.*)') from pg_db_role_setting, unnest(setconfig) item
        where starts_with(item, 'search_path=')
          and setrole in (0, (select oid from pg_roles where rolname = session_user))
          and setdatabase in (0, (select oid from pg_database where datname = current_database()))
        order by setrole desc, setdatabase desc limit 1), boot_val) end], null))
    from pg_settings where name = 'search_path'""";

    /** Executes the statements. */
    static InitialSettings initialize(Session session, List<String> initSql) throws SQLException {
        if (initSql.isEmpty()) {
            return NONE;
        }
        List<String> defaultPaths = NONE.defaultPaths(session);
        return new InitialSettings(settingsAfter(session, initSql), defaultPaths);
    }

    /** Only tries the statements out, because the next transaction may have another session, and another client this one. */
    static InitialSettings behindPooler(Session session, List<String> initSql) throws SQLException {
        if (initSql.isEmpty()) {
            return NONE;
        }
        session.execute("begin");
        List<String> defaultPaths = NONE.defaultPaths(session);
        // What the pooler or other clients have left in the session is no part of the result.
        session.execute("set local role to default; set local search_path to default");
        Map<String, String> before = SessionReset.settingsOf(session);
        Map<String, String> settings = settingsAfter(
                session,
                initSql.stream()
                        .map(statement -> statement.replaceFirst("(?i);\\s*commit[\\s;]*$", ""))
                        .toList());
        settings.entrySet().removeAll(before.entrySet());
        session.execute("rollback");
        return new InitialSettings(settings, defaultPaths);
    }

    private static Map<String, String> settingsAfter(Session session, List<String> initSql) throws SQLException {
        for (String statement : initSql) {
            session.execute(statement);
        }
        Map<String, String> settings = SessionReset.settingsOf(session);
        settings.remove("session_authorization");
        return settings;
    }

    List<String> defaultPaths(Session session) throws SQLException {
        return defaultPaths.isEmpty()
                ? session.query(DEFAULT_PATHS, row -> row.require(0, String.class))
                : defaultPaths;
    }

    /** The statement that gives a setting the value that it had in the new session. */
    String reset(String name) {
        String value = settings.get(name);
        return value == null ? "reset " + name : ServerSettings.statement(Map.of(name, value), false);
    }
}
