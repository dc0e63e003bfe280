package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.VersionMark;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the tables of a release that connected with Spring's properties alone, and so had neither the schema nor the role that the
 * application's pool sets. Later versions put a comment on the tables that they create, so that those of another environment are
 * not mistaken for such tables. Thread-safe.
 */
final class FormerTables implements TableLocation {

    private static final Logger LOG = LoggerFactory.getLogger(FormerTables.class);

    /** A part of the stored format. */
    private static final String COMMENT = "Created by Inlay in the schema of its application";

    private static final String FIND = """
    select c.oid::bigint, coalesce(obj_description(c.oid, 'pg_class'), ''),
           has_schema_privilege($2::name, c.relnamespace, 'usage') and has_table_privilege($2::name, c.oid, 'select')
             and (has_table_privilege($2::name, c.oid, 'insert') or not has_table_privilege(c.oid, 'insert')),
           has_table_privilege(c.oid, 'select'), pg_has_role(c.relowner, 'usage'), wanted.name
        from unnest($1::text[]) with ordinality as wanted (name, position) join pg_class c on c.oid = to_regclass(wanted.name)
    order by position""";

    private final ComponentContext component;
    private final ConnectionSource source;
    private final List<String> names;
    private final @Nullable String configuredPath;
    private final AtomicReference<@Nullable Map<String, String>> settings = new AtomicReference<>();

    private record Table(
            long id, String comment, boolean isGrantedToRole, boolean isGrantedToLogin, boolean isOwned, String name) {}

    /**
     * @param names those that a table can have which exists whenever the component has any
     * @param configuredPath the search path in the properties
     */
    FormerTables(
            ComponentContext component, ConnectionSource source, List<String> names, @Nullable String configuredPath) {
        this.component = component;
        this.names = names;
        this.source = source;
        this.configuredPath = configuredPath;
    }

    /** The statement that creates the table of versions with the comment, unless the table exists. */
    static String createMarked(VersionMark mark) {
        return "do $$ begin if to_regclass('%1$s') is null then %2$s; comment on table %1$s is '%3$s'; end if; end $$"
                .formatted(mark.table(), mark.create(), COMMENT);
    }

    @Override
    public Map<String, String> settings(Session session, InitialSettings initialSettings) throws SQLException {
        if (settings.get() == null) {
            Map<String, String> found =
                    Objects.requireNonNull(session.transaction(open -> locate(open, initialSettings)));
            if (settings.compareAndSet(null, found) && found.containsKey("search_path")) {
                LOG.warn(
                        "The component {} keeps using its tables in the search path {}, where an earlier release has put them, although the application works in another schema."
                                + " Environments that differ only in their schema share these tables (cure: stop all instances and move the tables with ALTER TABLE ... SET SCHEMA, after you have dropped any empty copies that a migration has made;"
                                + " if they belong to another environment, set the metadata field findFormerTables to false)",
                        component.name(),
                        found.get("search_path"));
            }
        }
        return Objects.requireNonNull(settings.get());
    }

    private Map<String, String> locate(Session session, InitialSettings initialSettings) throws SQLException {
        // Another component may have used the session last.
        session.execute("set local role to default; set local search_path to default");
        List<String> formerPaths =
                configuredPath == null ? initialSettings.defaultPaths(session) : List.of(configuredPath);
        String formerRole = text(session, "current_setting('role')");
        session.execute(ServerSettings.statement(initialSettings.settings(), true));
        String role = text(session, "current_user");
        String ownPath = text(
                session, "coalesce(string_agg(quote_ident(name), ','), '') from unnest(current_schemas(false)) name");

        session.execute("set local role to default");
        Table own = find(session, ownPath, role);
        if (own != null && own.comment().equals(COMMENT)) {
            return Map.of();
        }
        for (String path : formerPaths) {
            Table former = find(session, path, role);
            if (former != null && own != null && own.id() == former.id()) {
                return own.isGrantedToRole() ? Map.of() : Map.of("role", formerRole);
            }
            if (former != null && former.isGrantedToLogin() && !former.comment().startsWith(COMMENT)) {
                return Map.of("search_path", path, "role", formerRole);
            }
        }
        // Tables that were moved here stay in use if others appear in the former schema. That of a configuration is the
        // user's.
        if (own != null
                && own.isOwned()
                && (own.comment().isEmpty() || own.comment().startsWith(COMMENT))
                && !component.type().startsWith("configuration")) {
            session.execute(ServerSettings.statement(Map.of("search_path", ownPath), true) + "; comment on table "
                    + own.name() + " is '" + COMMENT + "'");
        }
        return Map.of();
    }

    @Override
    public boolean isChosenByUser() {
        return source.isSchemaKnown() && Map.of().equals(settings.get());
    }

    private static String text(Session session, String expression) throws SQLException {
        return session.query("select " + expression, row -> row.require(0, String.class))
                .get(0);
    }

    private @Nullable Table find(Session session, String path, String role) throws SQLException {
        session.execute(ServerSettings.statement(Map.of("search_path", path), true));
        return session.queryFirst(
                FIND,
                row -> new Table(
                        row.require(0, Long.class),
                        row.require(1, String.class),
                        row.require(2, Boolean.class),
                        row.require(3, Boolean.class),
                        row.require(4, Boolean.class),
                        row.require(5, String.class)),
                names.toArray(String[]::new),
                role);
    }
}
