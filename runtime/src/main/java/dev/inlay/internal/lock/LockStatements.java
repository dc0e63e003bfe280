package dev.inlay.internal.lock;

import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.lock.UnlockStatus;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The statements of a {@link SqlLockStore} for one kind of database. All times are those of the server. In each method at most one
 * statement has an effect, so no lock of the database outlasts a round trip. The methods block.
 */
public interface LockStatements {

    SqlFormat format();

    /** The names of the tables, separated by commas. */
    String tables();

    /** Returns the token; null if the lock is held. */
    @Nullable Long acquire(Session session, String key, String owner, long millis) throws SQLException;

    boolean renew(Session session, String key, String owner, long millis) throws SQLException;

    UnlockStatus release(Session session, String key, String owner) throws SQLException;

    /** Deletes rows of free locks whose tokens are ten minutes behind the clock, and returns their number. */
    long cleanUp(Session session) throws SQLException;
}
