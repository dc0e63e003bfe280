package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A statement that can be sent in a batch with equal ones.
 *
 * @param parameters are computed at the execution, so that the data of a job are not copied while it waits
 * @param combined null if equal statements can only be sent one after the other
 */
public record JobUpdate(
        String sql,
        Supplier<@Nullable Object[]> parameters,
        @Nullable Combined combined) {

    /** One statement that does the work of several equal ones. It needs no transaction, which saves the round trip of the commit. */
    public interface Combined {

        /** Returns how many rows each of them has changed. */
        long[] execute(Session session, List<@Nullable Object[]> parameters) throws SQLException;
    }

    public JobUpdate(String sql, Supplier<@Nullable Object[]> parameters) {
        this(sql, parameters, null);
    }

    /** Returns the number of changed rows. */
    public long execute(Session session) throws SQLException {
        return session.update(sql, parameters.get());
    }
}
