package dev.inlay.job.internal.sql;

import dev.inlay.job.internal.store.StoreException;
import java.sql.SQLException;

/** The connection broke during a commit, so nobody knows whether the database has executed it. */
public final class LostCommitException extends SQLException {

    private static final long serialVersionUID = 1;

    public LostCommitException(SQLException cause) {
        super(cause.getMessage(), cause.getSQLState(), cause);
    }

    /** A failure of the database, as the scheduler knows it. */
    static StoreException failure(Throwable error) {
        return new StoreException(error, error instanceof LostCommitException);
    }
}
