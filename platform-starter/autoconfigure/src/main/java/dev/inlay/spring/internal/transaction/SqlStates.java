package dev.inlay.spring.internal.transaction;

import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells apart the errors for which Spring has one exception: a missing table, a missing privilege and a statement that is not understood. */
public final class SqlStates {

    /** Those of PostgreSQL, MySQL and H2. */
    private static final Set<String> NO_TABLE = Set.of("42P01", "42S02", "42S03", "42S04");

    private SqlStates() {}

    public static boolean isMissingTable(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (NO_TABLE.contains(String.valueOf(stateOf(cause)))) {
                return true;
            }
        }
        return false;
    }

    /** That of R2DBC is read by reflection, because R2DBC is optional. */
    private static @Nullable Object stateOf(Throwable error) {
        return error instanceof SQLException jdbc ? jdbc.getSQLState() : ConnectionPools.property(error, "sqlState");
    }
}
