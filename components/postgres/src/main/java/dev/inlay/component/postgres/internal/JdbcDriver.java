package dev.inlay.component.postgres.internal;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * What the components need of PostgreSQL's driver beyond JDBC. Only {@link PgJdbc} may name the driver's types, because they can be missing
 * from the class path: see {@link DriverLoader}.
 */
public interface JdbcDriver {

    /**
     * The application's driver, or else the copy in this jar.
     *
     * @throws dev.inlay.component.InvalidComponentException if there is neither
     */
    static JdbcDriver get() {
        return DriverLoader.driver();
    }

    /** A text that ends with the version. */
    String version();

    /** Whether it knows a property of connections. It would ignore an unknown one. */
    boolean hasProperty(String name);

    /** Null if the URL is that of another driver. */
    @Nullable Connection connect(String url, Properties properties) throws SQLException;

    /**
     * Undoes what a data source may have chosen for the application's own statements.
     *
     * @param prepareThreshold the execution from which a statement stays prepared in the server; zero for never
     */
    void configure(Connection connection, int prepareThreshold) throws SQLException;

    /** Whether it has {@code reWriteBatchedInserts}, which cannot be changed after the login. */
    boolean mergesInserts(Connection connection) throws SQLException;

    /** The process id that the connection was told at the login. */
    int backendPid(Connection connection) throws SQLException;

    /** Waits for notifications, and returns their payloads; none after the timeout. */
    List<String> notifications(Connection connection, int timeoutMillis) throws SQLException;

    /** The server's message without severity and details. Null if the error is not the server's. */
    @Nullable String serverMessage(SQLException error);

    /** The OID of the type of a column, counted from 1. */
    int columnType(ResultSet result, int column) throws SQLException;

    /** The last index of the quoted text or comment of SQL that begins at {@code start}; {@code start} if none begins there. */
    int lastOfToken(char[] sql, int start);
}
