package dev.inlay.spring.internal.sql;

import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Decides whether Inlay creates its tables in a database of the application. */
public final class TableCreation {

    /** Tools that own the schema; then the tables are theirs, too. */
    private static final String[] MIGRATION_TOOLS = {
        "org.flywaydb.core.Flyway", "liquibase.integration.spring.SpringLiquibase"
    };

    private TableCreation() {}

    public static boolean isAllowed(SqlDatabase database, InlayProperties properties, ListableBeanFactory beans) {
        Boolean mayCreate = properties.outbox().createTables();
        return mayCreate != null ? mayCreate : database.isPrimary() && !hasMigrations(beans);
    }

    private static boolean hasMigrations(ListableBeanFactory beans) {
        return Stream.of(MIGRATION_TOOLS)
                .filter(tool -> ClassUtils.isPresent(tool, null))
                .anyMatch(tool ->
                        beans.getBeanNamesForType(ClassUtils.resolveClassName(tool, null), true, false).length > 0);
    }
}
