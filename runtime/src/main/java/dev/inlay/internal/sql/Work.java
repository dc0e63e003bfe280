package dev.inlay.internal.sql;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Statements in one connection. Work may block, and must not keep the session. */
@FunctionalInterface
public interface Work<T> {

    /** @return null for no result */
    @Nullable T run(Session session) throws SQLException;
}
