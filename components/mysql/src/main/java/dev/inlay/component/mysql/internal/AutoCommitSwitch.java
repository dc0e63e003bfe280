package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.TransactionControl;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Begins and ends transactions with statements, which can set a timeout in the same round trip.
 *
 * <p>Not with {@code START TRANSACTION}: a deadlock would end that transaction, and the rest of a batch that the driver has already sent
 * would be committed.
 *
 * @param afterwards returns the session to auto-commit mode
 */
record AutoCommitSwitch(String begin, String afterwards) implements TransactionControl {

    /**
     * @param idleTimeout after this time without a statement, the server rolls a transaction back and closes the connection; zero for never
     * @param waitTimeout the session's {@code wait_timeout} in seconds
     */
    static void install(Session session, boolean isMariaDb, Duration idleTimeout, long waitTimeout)
            throws SQLException {
        long seconds = idleTimeout.plusMillis(999).toSeconds();
        AutoCommitSwitch control = new AutoCommitSwitch("SET autocommit = 0", "SET autocommit = 1");
        if (seconds > 0 && isMariaDb) {
            session.execute("SET idle_transaction_timeout = " + seconds + ", idle_write_transaction_timeout = "
                    + seconds + ", idle_readonly_transaction_timeout = " + seconds);
        } else if (seconds > 0) {
            // MySQL has one timeout for all idle sessions, so it is short only during a transaction.
            control = new AutoCommitSwitch(
                    "SET wait_timeout = " + seconds + ", autocommit = 0",
                    "SET wait_timeout = " + waitTimeout + ", autocommit = 1");
        }
        session.controlTransactions(control);
        if (acceptsSeveralStatements(session)) {
            session.joinDeferredStatements();
        }
    }

    /** A proxy may refuse several statements in one text, and a data source ignores {@code allowMultiQueries}. */
    private static boolean acceptsSeveralStatements(Session session) throws SQLException {
        try {
            session.execute("DO 1; DO 1");
            return true;
        } catch (SQLException e) {
            if (MySqlException.classify(e) != Connector.Fault.OTHER) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public void begin(Session session) throws SQLException {
        session.defer(begin);
    }

    @Override
    public void commit(Session session) throws SQLException {
        // The return to auto-commit mode commits, and fails if that does.
        session.execute(afterwards);
    }

    @Override
    public void rollBack(Session session) throws SQLException {
        session.execute("ROLLBACK");
        try {
            session.execute(afterwards);
        } catch (SQLException e) {
            // The transaction has ended as it should, so only the connection is lost.
            session.close();
        }
    }
}
