package dev.inlay.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** One JDBC connection, with the parameters and rows of {@link Sql}. All methods block, and only {@link #abort} is thread-safe. */
public final class Session implements AutoCloseable {

    private static final int FIRST_FETCH_ROWS = 8;
    private static final int MAX_FETCH_ROWS = 1_000;
    private static final long FETCH_BYTES = 1 << 20;

    private final Connection connection;
    private final Map<String, Markers> numbered = new HashMap<>();
    private SessionSetup setup = SessionSetup.NONE;

    public Session(Connection connection) {
        this.connection = connection;
    }

    /** For what only one driver has. */
    public Connection connection() {
        return connection;
    }

    /** What has last changed the settings of this session. */
    public SessionSetup setup() {
        return setup;
    }

    /** Records that the session has these settings, so that the pool prefers it for work that needs them. */
    public void markAs(SessionSetup applied) {
        this.setup = applied;
    }

    /** Executes statements without parameters, whose results do not matter. */
    public void execute(String sql) throws SQLException {
        try (Statement statement = plainStatement()) {
            statement.execute(sql);
        }
    }

    /** Executes a statement, and returns how many rows it has changed. Rows that it returns are ignored. */
    public long update(String sql, @Nullable Object... parameters) throws SQLException {
        try (Statement statement = statement(sql, parameters)) {
            return execute(statement, sql) ? 0 : statement.getUpdateCount();
        }
    }

    /** Executes a statement once for each array of parameters, and returns how many rows each execution has changed. */
    public long[] batch(String sql, List<@Nullable Object[]> parameters) throws SQLException {
        Markers markers = markers(sql);
        try (PreparedStatement statement = connection.prepareStatement(markers.sql())) {
            for (@Nullable Object[] each : parameters) {
                markers.bind(statement, each);
                statement.addBatch();
            }
            return Arrays.stream(statement.executeBatch()).asLongStream().toArray();
        }
    }

    /** All rows of a statement. */
    public <T> List<T> query(String sql, Function<Row, T> read, @Nullable Object... parameters) throws SQLException {
        try (Statement statement = statement(sql, parameters);
                ResultSet result = executeQuery(statement, sql)) {
            List<T> rows = new ArrayList<>();
            Row row = new JdbcRow(result);
            while (result.next()) {
                rows.add(read.apply(row));
            }
            return rows;
        } catch (JdbcRow.ReadFailure e) {
            throw e.failure;
        }
    }

    /**
     * Reads the rows of a statement that has been prepared. In a transaction, only about a megabyte of them is in memory at a time.
     *
     * @param read returns the size of the row in bytes
     */
    public static void scan(PreparedStatement statement, ToLongFunction<Row> read) throws SQLException {
        statement.setFetchSize(FIRST_FETCH_ROWS);
        try (ResultSet result = statement.executeQuery()) {
            Row row = new JdbcRow(result);
            long largest = 1;
            while (result.next()) {
                largest = Math.max(largest, read.applyAsLong(row));
                result.setFetchSize((int) Math.max(1, Math.min(MAX_FETCH_ROWS, FETCH_BYTES / largest)));
            }
        } catch (JdbcRow.ReadFailure e) {
            throw e.failure;
        }
    }

    /** Commits all statements of the work, or none. Within a transaction, the work becomes a part of that. */
    public <T> @Nullable T transaction(Work<T> work) throws SQLException {
        if (!connection.getAutoCommit()) {
            return work.run(this);
        }
        connection.setAutoCommit(false);
        try {
            T result = work.run(this);
            connection.commit();
            connection.setAutoCommit(true);
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            rollBack();
            throw e;
        }
    }

    /** Leaves no transaction open: if that is not certain, the connection is closed. */
    private void rollBack() {
        try {
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException e) {
            close();
        }
    }

    private Statement plainStatement() throws SQLException {
        Statement statement = connection.createStatement();
        statement.setEscapeProcessing(false);
        return statement;
    }

    private Statement statement(String sql, @Nullable Object[] parameters) throws SQLException {
        if (parameters.length == 0) {
            return plainStatement();
        }
        Markers markers = markers(sql);
        PreparedStatement statement = connection.prepareStatement(markers.sql());
        try {
            markers.bind(statement, parameters);
            return statement;
        } catch (SQLException | RuntimeException e) {
            statement.close();
            throw e;
        }
    }

    private Markers markers(String sql) {
        return sql.contains("$1") ? numbered.computeIfAbsent(sql, Markers::of) : new Markers(sql, List.of());
    }

    private static boolean execute(Statement statement, String sql) throws SQLException {
        return statement instanceof PreparedStatement prepared ? prepared.execute() : statement.execute(sql);
    }

    private static ResultSet executeQuery(Statement statement, String sql) throws SQLException {
        return statement instanceof PreparedStatement prepared ? prepared.executeQuery() : statement.executeQuery(sql);
    }

    boolean isOpen() {
        try {
            return !connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    /** Asks the server, and waits for a second at most. */
    boolean responds() {
        try {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Closes the socket, so that a statement in progress fails. The server may still finish that statement. */
    public void abort() {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException ignored) {
            // It is broken already.
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException ignored) {
            // It is broken already.
        }
    }
}
