package dev.inlay.job.internal.sql;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A statement that can be sent in a batch with equal ones.
 *
 * @param parameters are computed at the execution, so that the data of a job are not copied while it waits
 */
public record Update(String sql, Supplier<@Nullable Object[]> parameters) {

    /** Returns the number of changed rows. */
    public long execute(Session session) throws SQLException {
        return session.update(sql, parameters.get());
    }
}
