package dev.inlay.component.mysql;

import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.TransactionControl;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends transactions with statements, which takes fewer round trips than the drivers need.
 *
 * @param afterwards returns the session to auto-commit mode; null if the end of the transaction does that
 */
record Transactions(String begin, @Nullable String afterwards) implements TransactionControl {

    /**
     * @param idleTimeout after this time without a statement, the server rolls a transaction back and closes the connection; zero for never
     * @param waitTimeout the session's {@code wait_timeout} in seconds
     */
    static void install(Session session, boolean isMariaDb, Duration idleTimeout, long waitTimeout)
            throws SQLException {
        long seconds = idleTimeout.plusMillis(999).toSeconds();
        if (seconds > 0 && !isMariaDb) {
            // MySQL has one timeout for all idle sessions, so it is short only during a transaction.
            session.controlTransactions(new Transactions(
                    "SET wait_timeout = " + seconds + ", autocommit = 0",
                    "SET wait_timeout = " + waitTimeout + ", autocommit = 1"));
            return;
        }
        if (seconds > 0) {
            session.execute("SET idle_transaction_timeout = " + seconds + ", idle_write_transaction_timeout = "
                    + seconds + ", idle_readonly_transaction_timeout = " + seconds);
        }
        session.controlTransactions(new Transactions("START TRANSACTION", null));
    }

    @Override
    public void begin(Session session) throws SQLException {
        session.execute(begin);
    }

    @Override
    public void commit(Session session) throws SQLException {
        end(session, "COMMIT");
    }

    @Override
    public void rollBack(Session session) throws SQLException {
        end(session, "ROLLBACK");
    }

    private void end(Session session, String statement) throws SQLException {
        session.execute(statement);
        if (afterwards != null) {
            try {
                session.execute(afterwards);
            } catch (SQLException e) {
                // The transaction has ended as it should, so only the connection is lost.
                session.close();
            }
        }
    }
}
