package dev.inlay.component.postgres.internal;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.PGProperty;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.Parser;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PgResultSet;
import org.postgresql.jdbc.PreferQueryMode;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** The only class that names the driver's types. {@link DriverLoader} may define it, so it has no nested classes and uses only public ones. */
public final class PgJdbc implements JdbcDriver {

    /** @param isCopy whether the driver is the copy, which nobody else can use and {@code DriverManager} would keep in memory for ever */
    public PgJdbc(boolean isCopy) throws SQLException {
        if (isCopy) {
            Driver.deregister();
        }
    }

    @Override
    @SuppressWarnings("deprecation") // Its replacement is a constant, which the compiler would copy.
    public String version() {
        return Driver.getVersion();
    }

    @Override
    public boolean hasProperty(String name) {
        return PGProperty.forName(name) != null;
    }

    @Override
    public @Nullable Connection connect(String url, Properties properties) throws SQLException {
        return new Driver().connect(url, properties);
    }

    @Override
    public void configure(Connection connection, int prepareThreshold) throws SQLException {
        connection.setAutoCommit(true);
        // A wrapper may switch servers for this call.
        if (connection.isReadOnly()) {
            connection.setReadOnly(false);
        }
        PGConnection own = connection.unwrap(PGConnection.class);
        own.setPrepareThreshold(prepareThreshold);
        own.setAutosave(AutoSave.NEVER);
        if (own.getPreferQueryMode() != PreferQueryMode.EXTENDED_FOR_PREPARED) {
            connection
                    .unwrap(BaseConnection.class)
                    .getQueryExecutor()
                    .setPreferQueryMode(PreferQueryMode.EXTENDED_FOR_PREPARED);
        }
    }

    @Override
    public boolean mergesInserts(Connection connection) throws SQLException {
        return connection.unwrap(BaseConnection.class).getQueryExecutor().isReWriteBatchedInsertsEnabled();
    }

    @Override
    public int backendPid(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getBackendPID();
    }

    @Override
    public List<String> notifications(Connection connection, int timeoutMillis) throws SQLException {
        PGNotification[] received = connection.unwrap(PGConnection.class).getNotifications(timeoutMillis);
        // Older drivers return null for none.
        return received == null
                ? List.of()
                : Arrays.stream(received).map(PGNotification::getParameter).toList();
    }

    @Override
    public @Nullable String serverMessage(SQLException error) {
        ServerErrorMessage ofServer = error instanceof PSQLException own ? own.getServerErrorMessage() : null;
        return ofServer == null ? null : ofServer.getMessage();
    }

    @Override
    public int columnType(ResultSet result, int column) throws SQLException {
        return result.unwrap(PgResultSet.class).getColumnOID(column);
    }

    @Override
    public int lastOfToken(char[] sql, int start) {
        return switch (sql[start]) {
            case '\'' -> Parser.parseSingleQuotes(sql, start, true);
            case '"' -> Parser.parseDoubleQuotes(sql, start);
            case '$' -> Parser.parseDollarQuotes(sql, start);
            case '-' -> Parser.parseLineComment(sql, start);
            case '/' -> Parser.parseBlockComment(sql, start);
            default -> start;
        };
    }
}
