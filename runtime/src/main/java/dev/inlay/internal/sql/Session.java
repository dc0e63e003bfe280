package dev.inlay.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** One JDBC connection, with the parameters and rows of {@link Sql}. All methods block, and only {@link #abort} is thread-safe. */
public final class Session implements AutoCloseable {

    /** How many rows to fetch while their size is not known. */
    public static final int FIRST_FETCH_ROWS = 8;

    private static final int MAX_FETCH_ROWS = 1_000;
    private static final long FETCH_BYTES = 1 << 20;

    /** Statements with a varying text, such as a list of markers, must not fill the memory. */
    private static final int MAX_CACHED = 256;

    /** What a packet has beside the text of a statement. */
    private static final int PACKET_HEADER_BYTES = 64;

    private final Connection connection;
    private final DeferredStatements deferred = new DeferredStatements();
    private final @Nullable Map<String, Prepared> cache;
    private final Map<String, Markers> numbered = new HashMap<>();
    private SessionSetup setup = SessionSetup.NONE;
    private boolean batchesInserts = true;
    private TransactionControl transactions = TransactionControl.OF_DRIVER;
    private boolean isInTransaction;
    private @Nullable String validation;
    private long maxPacket = Long.MAX_VALUE;
    private Origin origin = new Origin("", "");
    private @Nullable String process;
    private @Nullable Runnable beforeClose;

    /** With which URL, without its parameters, and as which user a session has logged in. Each is empty if it is not known. */
    public record Origin(String url, String user) {}

    private record Prepared(PreparedStatement statement, Markers markers) {}

    /** Executes a statement whose parameters are bound, and closes its result. Returns how many rows it has changed or read. */
    private interface Execution {
        long run(Statement statement) throws SQLException;
    }

    private interface PreparedWork<T> {
        T run(PreparedStatement statement, Markers markers) throws SQLException;
    }

    /** Reads the current row of a result, and returns whether the next one is wanted. */
    private interface RowAction {
        boolean run() throws SQLException;
    }

    /** Reads the current row of a result, and returns its size in bytes. */
    public interface SizedRead {
        long run() throws SQLException;
    }

    public Session(Connection connection) {
        this(connection, null);
    }

    private Session(Connection connection, @Nullable Map<String, Prepared> cache) {
        this.connection = connection;
        this.cache = cache;
    }

    /** Prepares each statement once, also one without parameters. For SQLite, whose driver has no statement cache. */
    public static Session withStatementCache(Connection connection) {
        return new Session(connection, new HashMap<>());
    }

    /** For what only one driver has. */
    public Connection connection() {
        if (!deferred.isEmpty()) {
            throw new IllegalStateException("a statement on the connection would overtake the deferred ones");
        }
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

    public Origin origin() {
        return origin;
    }

    public void recordOrigin(Origin login) {
        this.origin = login;
    }

    /** Records which process of the server works for this session; see {@link PostgresProcessLimit}. */
    public void identify(String serverProcess) {
        this.process = serverProcess;
    }

    @Nullable String process() {
        return process;
    }

    /** The action runs once. */
    void beforeClose(Runnable action) {
        this.beforeClose = action;
    }

    /** Executes statements without parameters, whose results do not matter. */
    public void execute(String sql) throws SQLException {
        update(sql);
    }

    /**
     * Executes a statement of a transaction together with the next one, which saves a round trip if that has no parameters. A failure is
     * that of the next statement or of the commit. The server skips the statements that follow a failed one, so the work must not catch that failure.
     */
    public void defer(String sql) throws SQLException {
        if (!isInTransaction) {
            throw new IllegalStateException("outside a transaction, nothing ensures that a deferred statement is sent");
        }
        checkSize((long) sql.length() + PACKET_HEADER_BYTES);
        deferred.add(sql);
    }

    /** For a connection that accepts several statements in one text. Otherwise each deferred statement is sent alone. */
    public void joinDeferredStatements() {
        deferred.joinStatements();
    }

    private boolean joinsDeferred(String sql, @Nullable Object[] parameters) {
        return parameters.length == 0 && deferred.canPrecede(sql, maxPacket - PACKET_HEADER_BYTES);
    }

    private long runAfterDeferred(String sql, Predicate<Row> read) throws SQLException {
        List<String> before = deferred.removeAll();
        String all = String.join(DeferredStatements.SEPARATOR, before) + DeferredStatements.SEPARATOR + sql;
        return runPlain(statement -> {
            boolean hasRows = statement.execute(all);
            for (int skipped = 0; skipped < before.size(); skipped++) {
                hasRows = statement.getMoreResults();
            }
            if (hasRows) {
                readRows(statement.getResultSet(), read);
            }
            return hasRows ? 0 : statement.getUpdateCount();
        });
    }

    private void sendDeferred() throws SQLException {
        if (!deferred.isEmpty()) {
            for (String sql : deferred.removeAll()) {
                execute(sql);
            }
        }
    }

    /** Executes a statement, and returns how many rows it has changed. Rows that it returns are ignored. */
    public long update(String sql, @Nullable Object... parameters) throws SQLException {
        if (joinsDeferred(sql, parameters)) {
            return runAfterDeferred(sql, row -> false);
        }
        return run(sql, parameters, statement -> {
            if (statement instanceof PreparedStatement prepared ? prepared.execute() : statement.execute(sql)) {
                // An open result of a cached statement would keep its locks.
                statement.getResultSet().close();
                return 0;
            }
            return statement.getUpdateCount();
        });
    }

    /** Executes a statement once for each array of parameters, and returns how many rows each execution has changed. */
    public long[] batch(String sql, List<@Nullable Object[]> parameters) throws SQLException {
        if (!batchesInserts && sql.regionMatches(true, 0, "insert", 0, "insert".length())) {
            return Objects.requireNonNull(transaction(same -> updateEach(sql, parameters)));
        }
        sendDeferred();
        return runPrepared(sql, true, (statement, markers) -> {
            for (@Nullable Object[] each : parameters) {
                checkSize(sql, each);
                markers.bind(statement, each);
                statement.addBatch();
            }
            return Arrays.stream(statement.executeBatch()).asLongStream().toArray();
        });
    }

    private long[] updateEach(String sql, List<@Nullable Object[]> parameters) throws SQLException {
        long[] changed = new long[parameters.size()];
        for (int i = 0; i < changed.length; i++) {
            changed[i] = update(sql, parameters.get(i));
        }
        return changed;
    }

    /** For a driver that would merge the inserts of a batch: it could not count their rows, and two with the same key would fail. */
    public void sendInsertsSingly() {
        batchesInserts = false;
    }

    /** All rows of a statement. */
    public <T> List<T> query(String sql, Function<Row, T> read, @Nullable Object... parameters) throws SQLException {
        List<T> rows = new ArrayList<>();
        queryWhile(sql, row -> rows.add(read.apply(row)), parameters);
        return rows;
    }

    /** The first row of a statement; null if there is none. */
    public <T> @Nullable T queryFirst(String sql, Function<Row, T> read, @Nullable Object... parameters)
            throws SQLException {
        List<T> rows = query(sql, read, parameters);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** Passes the rows of a statement to a reader until that returns false. */
    public void queryWhile(String sql, Predicate<Row> read, @Nullable Object... parameters) throws SQLException {
        if (joinsDeferred(sql, parameters)) {
            runAfterDeferred(sql, read);
            return;
        }
        run(sql, parameters, statement -> {
            try (ResultSet result = statement instanceof PreparedStatement prepared
                    ? prepared.executeQuery()
                    : statement.executeQuery(sql)) {
                return readRows(result, read);
            }
        });
    }

    private static long readRows(ResultSet result, Predicate<Row> read) throws SQLException {
        Row row = new JdbcRow(result);
        return readWhile(result, () -> read.test(row));
    }

    /**
     * Reads the rows of a statement whose markers are {@code ?}. In a transaction, only about a megabyte of them is in memory at a time.
     *
     * @param read returns the size of the row in bytes
     */
    public void scan(String sql, ToLongFunction<Row> read, @Nullable Object... parameters) throws SQLException {
        sendDeferred();
        // A driver may need a prepared statement to read in parts.
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            Markers.inOrder(sql).bind(statement, parameters);
            statement.setPoolable(parameters.length > 0);
            statement.setFetchSize(FIRST_FETCH_ROWS);
            ResultSet result = statement.executeQuery();
            Row row = new JdbcRow(result);
            readInParts(result, () -> read.applyAsLong(row));
        }
    }

    /**
     * Reads all rows of a result, and returns their number. Fetches about a megabyte at a time, going by the largest row so far. The
     * statement should have the fetch size {@link #FIRST_FETCH_ROWS}.
     */
    public static long readInParts(ResultSet result, SizedRead read) throws SQLException {
        long[] largest = {0};
        return readWhile(result, () -> {
            largest[0] = Math.max(largest[0], read.run());
            result.setFetchSize((int) Math.min(MAX_FETCH_ROWS, FETCH_BYTES / (largest[0] + 1) + 1));
            return true;
        });
    }

    /** Returns how many rows were read. */
    private static long readWhile(ResultSet result, RowAction action) throws SQLException {
        try {
            long count = 0;
            for (boolean wantsMore = true; wantsMore && result.next(); count++) {
                wantsMore = action.run();
            }
            return count;
        } catch (JdbcRow.ReadFailure e) {
            throw e.failure;
        }
    }

    /** Commits all statements of the work, or none. Within a transaction, the work becomes a part of that. */
    public <T> @Nullable T transaction(Work<T> work) throws SQLException {
        if (isInTransaction || !connection.getAutoCommit()) {
            return work.run(this);
        }
        isInTransaction = true;
        try {
            return runInTransaction(work);
        } finally {
            isInTransaction = false;
        }
    }

    private <T> @Nullable T runInTransaction(Work<T> work) throws SQLException {
        transactions.begin(this);
        try {
            T result = work.run(this);
            transactions.commit(this);
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            rollBack();
            throw e;
        }
    }

    /** Leaves no transaction open: if that is not certain, the connection is closed. */
    private void rollBack() {
        deferred.removeAll();
        try {
            transactions.rollBack(this);
        } catch (SQLException e) {
            close();
        }
    }

    public void controlTransactions(TransactionControl control) {
        this.transactions = control;
    }

    /** The size of the largest statement in bytes. */
    public long maxPacket() {
        return maxPacket;
    }

    /** For MySQL, which answers a larger statement by closing the connection. Statements with too many bytes then fail unsent. */
    public void limitPacket(long bytes) {
        this.maxPacket = bytes;
    }

    private void checkSize(String sql, @Nullable Object[] parameters) throws SQLException {
        if (maxPacket == Long.MAX_VALUE) {
            return;
        }
        long size = sql.length();
        for (Object parameter : parameters) {
            // A driver may send each byte as two digits.
            size += parameter instanceof byte[] bytes ? 2L * bytes.length : Database.sizeOf(parameter);
        }
        checkSize(size);
    }

    private void checkSize(long size) throws SQLException {
        if (size > maxPacket) {
            throw new SQLDataException(
                    "the data need a statement of " + size + " bytes (expected: at most " + maxPacket
                            + ", or a higher max_allowed_packet)",
                    "22001");
        }
    }

    private long run(String sql, @Nullable Object[] parameters, Execution execution) throws SQLException {
        sendDeferred();
        if (parameters.length == 0 && cacheFor(sql) == null) {
            return runPlain(execution);
        }
        checkSize(sql, parameters);
        return runPrepared(sql, parameters.length > 0, (statement, markers) -> {
            markers.bind(statement, parameters);
            return execution.run(statement);
        });
    }

    private long runPlain(Execution execution) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            return execution.run(statement);
        }
    }

    /** Null if there is no cache, or if it has no room for this statement. */
    private @Nullable Map<String, Prepared> cacheFor(String sql) {
        return cache != null && (cache.size() < MAX_CACHED || cache.containsKey(sql)) ? cache : null;
    }

    private <T> T runPrepared(String sql, boolean hasParameters, PreparedWork<T> work) throws SQLException {
        Map<String, Prepared> statements = cacheFor(sql);
        if (statements != null) {
            return runCached(statements, sql, hasParameters, work);
        }
        Markers markers = markers(sql);
        try (PreparedStatement statement = connection.prepareStatement(markers.sql())) {
            return work.run(statement, markers);
        }
    }

    /** A statement is prepared again after a failure, because the driver may have closed it or left it locked. */
    private <T> T runCached(Map<String, Prepared> cache, String sql, boolean hasParameters, PreparedWork<T> work)
            throws SQLException {
        Prepared prepared = cache.get(sql);
        if (prepared == null) {
            Markers markers = hasParameters ? markers(sql) : Markers.inOrder(sql);
            prepared = new Prepared(connection.prepareStatement(markers.sql()), markers);
            cache.put(sql, prepared);
        }
        try {
            T result = work.run(prepared.statement(), prepared.markers());
            // The statement would keep large values in memory.
            prepared.statement().clearParameters();
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            cache.remove(sql);
            closeQuietly(prepared.statement());
            throw e;
        }
    }

    private Markers markers(String sql) {
        if (sql.indexOf('$') < 0) {
            return Markers.inOrder(sql);
        }
        if (numbered.size() >= MAX_CACHED) {
            numbered.clear();
        }
        return numbered.computeIfAbsent(sql, Markers::of);
    }

    /** Breaks the connection whenever the server is silent for so long; zero for never. */
    public void limitResponseTime(Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE));
    }

    public boolean isOpen() {
        try {
            return !connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    /** Replaces the driver's own test of an idle connection. */
    public void validateWith(String query) {
        this.validation = query;
    }

    /** Asks the server, and waits for a second at most. */
    boolean responds() {
        try {
            if (validation == null) {
                return connection.isValid(1);
            }
            Duration usual = Duration.ofMillis(connection.getNetworkTimeout());
            limitResponseTime(Duration.ofSeconds(1));
            execute(validation);
            limitResponseTime(usual);
            return true;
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
        Runnable action = beforeClose;
        beforeClose = null;
        if (action != null) {
            action.run();
        }
        closeQuietly(connection);
    }

    private static void closeQuietly(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception ignored) {
            // It is broken already.
        }
    }
}
