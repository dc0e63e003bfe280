package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.BlockingMigrator;
import dev.inlay.internal.sql.ForeignTableException;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlDialect;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.TableDefinition;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds objects of the application that have the names of a component's tables, before a migration can change them. Blocks. */
final class ForeignTables {

    /**
     * Asks for the type, which each table and view has, because an enum also takes the name. An object further along the search path
     * is not in the way of a new table.
     */
    private static final String MISSING_COLUMN = """
            select wanted from pg_type t join pg_namespace n on n.oid = t.typnamespace, unnest(string_to_array($2, ',')) wanted
            where t.oid = to_regtype((select string_agg(quote_ident(part), '.') from unnest(parse_ident($1)) part))
              and (strpos($1, '.') > 0 or n.nspname = current_schema())
              and not exists (select from pg_attribute where attrelid = t.typrelid and attname = wanted)""";

    private static final String OTHER_SCHEMA = """
        select nspname from pg_class c join pg_namespace n on n.oid = relnamespace
        where c.oid = to_regclass($1) and strpos($1, '.') = 0 and nspname <> current_schema()""";

    private static final Logger LOG = LoggerFactory.getLogger(ForeignTables.class);

    private ForeignTables() {}

    /** The version of the tables; 0 if there are none and their names are free. */
    static int checkedVersion(Session session, SqlDialect dialect, SqlFormat format) throws SQLException {
        check(session, List.of(format.mark().create()), "tablePrefix");
        int version = new BlockingMigrator(session.connection(), dialect, format).version();
        if (version == 0) {
            check(session, format.steps().get(0), "tablePrefix");
        } else {
            for (String schema : session.query(
                    OTHER_SCHEMA,
                    row -> row.require(0, String.class),
                    format.mark().table())) {
                LOG.warn(
                        "Inlay uses {} in the schema {}, which is not the first of the search path. Other environments may share it"
                                + " (cure: take that schema out of the search path, or name the intended schema in tablePrefix and metadataTableName)",
                        format.name(),
                        schema);
            }
        }
        return version;
    }

    /**
     * @param fields the metadata fields that give the tables other names
     * @throws ForeignTableException if the name of a table that the statements create is taken
     */
    static void check(Session session, List<String> statements, String fields) throws SQLException {
        for (TableDefinition table : TableDefinition.allOf(statements)) {
            String missing = session.queryFirst(
                    MISSING_COLUMN,
                    row -> row.require(0, String.class),
                    table.name(),
                    String.join(",", table.columns()));
            if (missing != null) {
                throw new ForeignTableException(table.name(), missing, fields);
            }
        }
    }
}
