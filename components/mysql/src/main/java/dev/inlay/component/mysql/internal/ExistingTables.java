package dev.inlay.component.mysql.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.ForeignTableException;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.TableDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/** Checks the tables that have the names of a format's tables, which {@code create table if not exists} would accept as they are. */
final class ExistingTables {

    private static final String OF_TABLE = " WHERE table_schema = DATABASE() AND table_name = ?";

    private ExistingTables() {}

    /**
     * @throws ForeignTableException if one lacks a column
     * @throws InvalidComponentException if one has no transactions
     */
    static void check(Session session, SqlFormat format) throws SQLException {
        for (TableDefinition table : TableDefinition.allOf(format.statementsAfter(0))) {
            List<String> columns = session.query(
                    "SELECT LOWER(column_name) FROM information_schema.columns" + OF_TABLE,
                    row -> row.require(0, String.class),
                    table.name());
            if (columns.isEmpty()) {
                continue;
            }
            for (String column : table.columns()) {
                if (!columns.contains(column)) {
                    throw new ForeignTableException(table.name(), column, "tablePrefix");
                }
            }
            checkEngine(session, table.name(), "InnoDB"::equalsIgnoreCase);
        }
    }

    /** @throws InvalidComponentException if the table has an engine that is not suitable; a view has the engine "none" */
    static void checkEngine(Session session, String table, Predicate<String> isSuitable) throws SQLException {
        String engine = session.queryFirst(
                "SELECT COALESCE(engine, 'none') FROM information_schema.tables" + OF_TABLE,
                row -> row.require(0, String.class),
                table);
        if (engine != null && !isSuitable.test(engine)) {
            throw new InvalidComponentException("the table " + table + " has the engine " + engine
                    + ", which has no transactions or row locks (cure: ALTER TABLE `" + table + "` ENGINE = InnoDB)");
        }
    }
}
