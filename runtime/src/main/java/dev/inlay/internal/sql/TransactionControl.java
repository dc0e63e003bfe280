package dev.inlay.internal.sql;

import java.sql.SQLException;

/** How a {@link Session} begins and ends a transaction. Afterwards the connection is in auto-commit mode again. */
public interface TransactionControl {

    /** Leaves the statements to the driver. */
    TransactionControl OF_DRIVER = new TransactionControl() {};

    default void begin(Session session) throws SQLException {
        session.connection().setAutoCommit(false);
    }

    default void commit(Session session) throws SQLException {
        session.connection().commit();
        session.connection().setAutoCommit(true);
    }

    default void rollBack(Session session) throws SQLException {
        session.connection().rollback();
        session.connection().setAutoCommit(true);
    }
}
