package dev.inlay.job.internal.sql;

import java.sql.SQLException;

/** A connection that is opened when it is needed, and again after a failure. Blocking; for one thread at a time. */
public interface SqlSession {

    /** What is done with a connection. */
    @FunctionalInterface
    interface Work<T> {
        T run(Statements database) throws SQLException;
    }

    /** Runs statements that need not be committed together. Fails with {@link LostCommitException} if they may have had an effect. */
    <T> T autoCommit(Work<T> work) throws SQLException;

    /** The same for statements that are committed together. */
    <T> T transaction(Work<T> work) throws SQLException;

    /** Whether the latest failure was one of the connection, not of a statement. */
    boolean isBroken();

    /** Lets the next work connect again. Can be called on any thread. */
    void retire();

    void close();
}
