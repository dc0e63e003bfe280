package dev.inlay.internal.sql;

import java.sql.SQLException;

/** What a {@link ConnectionPool} must know of a driver. Thread-safe. */
public interface Connector {

    /** What a failure means for the connections, and for repeating the work. */
    enum Fault {
        /** The server is gone, and the work may have had an effect. All connections are evicted: the others lead to the same server. */
        DISCONNECTED,
        /** The server has refused a write, as after a failover. All connections are evicted, and the work is repeated on a new one. */
        READ_ONLY,
        /** The server has rolled the work back in favour of another transaction. The work is repeated. */
        DEADLOCK,
        /** The caller gets the failure, and the connection stays. */
        OTHER
    }

    /** Where the database is, for messages. Without a password. */
    String address();

    /** Opens a connection in auto-commit mode to a server that accepts writes. Blocks, for a limited time. */
    Session open() throws SQLException;

    Fault classify(SQLException error);

    /**
     * The exception that a caller gets, with the error as its cause. A timeout is a {@link java.sql.SQLTimeoutException} with the SQLSTATE 08006.
     *
     * @param isBeforeWork whether no statement of the work has been sent
     */
    RuntimeException failure(SQLException error, boolean isBeforeWork);
}
