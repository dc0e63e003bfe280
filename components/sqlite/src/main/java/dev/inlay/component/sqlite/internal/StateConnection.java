package dev.inlay.component.sqlite.internal;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The statements on a state table, in one connection. Not thread-safe; all methods block. */
final class StateConnection implements AutoCloseable {

    private final Supplier<Connection> opener;
    private final boolean replaceable;
    private final StateTable table;
    private @Nullable Session session;
    private boolean closed;

    /**
     * @param opener opens the connection
     * @param replaceable whether a new connection sees the same data; false for a database in memory
     */
    StateConnection(Supplier<Connection> opener, boolean replaceable, StateTable table) {
        this.opener = opener;
        this.replaceable = replaceable;
        this.table = table;
        this.session = Session.withStatementCache(opener.get());
    }

    void migrate(SqliteDatabase database) throws SQLException {
        database.migrate(session().connection(), table.metadataName(), StateTable.VERSION_KEY, table.migrations());
    }

    @Nullable StoredValue select(String key, Instant now) throws SQLException {
        return session().queryFirst(table.select(), StateConnection::read, key, SqliteTime.format(now));
    }

    /**
     * A page of the keys that match an SQL pattern, in their order. Case matters.
     *
     * @param after the last key of the previous page; null for the first one
     */
    List<String> keysLike(String pattern, @Nullable String after, int limit, Instant now) throws SQLException {
        // By default, SQLite's LIKE ignores case. Nothing else on these connections uses it.
        execute("PRAGMA case_sensitive_like = ON");
        Function<Row, String> key = row -> row.require(0, String.class);
        return after == null
                ? session().query(table.keysLike(), key, pattern, SqliteTime.format(now), limit)
                : session().query(table.keysLikeAfter(), key, pattern, SqliteTime.format(now), limit, after);
    }

    private static StoredValue read(Row row) {
        String text = row.require(0, String.class);
        StateValue value = row.require(1, Boolean.class)
                ? StateValue.raw(Base64.getDecoder().decode(text))
                : StateValue.json(text.getBytes(StandardCharsets.UTF_8));
        return new StoredValue(
                value, row.require(2, String.class), SqliteTime.parse(row.get(3, String.class)), Map.of());
    }

    /** @throws UnexpectedValueException if the key does not have this value */
    void require(ExpectedValue expected, Instant now) throws SQLException {
        if (!expected.matches(select(expected.key(), now))) {
            throw new UnexpectedValueException(expected);
        }
    }

    /**
     * Applies one write or delete. A rejected one changes nothing.
     *
     * @throws EtagMismatchException if the present value does not meet its conditions
     */
    void apply(StoreOperation operation, Instant now) throws SQLException {
        boolean isApplied = operation instanceof StoreSet set ? write(set, now) > 0 : delete(operation, now);
        if (!isApplied) {
            throw new EtagMismatchException(operation.key(), operation.etag(), null);
        }
    }

    private long write(StoreSet set, Instant now) throws SQLException {
        byte[] bytes = set.value().bytes();
        boolean isBinary = !set.value().json();
        String text = isBinary ? Base64.getEncoder().encodeToString(bytes) : new String(bytes, StandardCharsets.UTF_8);
        String etag = UUID.randomUUID().toString();
        String expires = expiration(set.ttl(), now);
        String time = SqliteTime.format(now);
        if (set.etag() != null) {
            return session()
                    .update(table.updateIfMatch(), text, isBinary, etag, expires, time, set.key(), set.etag(), time);
        }
        return set.concurrency() == Concurrency.FIRST_WRITE
                ? session().update(table.insertIfAbsent(), text, isBinary, etag, expires, time, set.key(), time)
                : session().update(table.upsert(), text, isBinary, etag, expires, time, set.key());
    }

    private static @Nullable String expiration(@Nullable Duration ttl, Instant now) {
        return ttl == null || ttl.isZero() ? null : SqliteTime.format(now.plus(ttl));
    }

    /** Whether it was applied, which it always is without an ETag. */
    private boolean delete(StoreOperation delete, Instant now) throws SQLException {
        if (delete.etag() == null) {
            session().update(table.delete(), delete.key());
            return true;
        }
        return session().update(table.deleteIfMatch(), delete.key(), delete.etag(), SqliteTime.format(now)) > 0;
    }

    /**
     * Deletes expired rows, unless another process has done so within this interval.
     *
     * @return how many rows were deleted; -1 if another process did it
     */
    long cleanUp(Instant now, Duration interval) throws SQLException {
        String time = SqliteTime.format(now);
        long claimed = session().update(table.claimCleanup(), time, SqliteTime.format(now.minus(interval)));
        return claimed == 0 ? -1 : session().update(table.deleteExpired(), time);
    }

    /** Runs statements on other tables, which are too many for the cache. */
    <T> @Nullable T run(Work<T> work) throws SQLException {
        return work.run(new Session(session().connection()));
    }

    /** Runs a statement without parameters, as {@code COMMIT}. */
    void execute(String sql) throws SQLException {
        session().execute(sql);
    }

    /** Ends the transaction and releases its locks; replaces the connection if that fails. */
    void rollBack() {
        try {
            execute("ROLLBACK");
        } catch (SQLException | RuntimeException | Error e) {
            if (!isNoOpenTransaction(e) && replaceable) {
                release();
            }
        }
    }

    /** SQLite rolls back by itself after some failures. */
    private static boolean isNoOpenTransaction(Throwable failure) {
        return String.valueOf(failure.getMessage()).contains("no transaction is active");
    }

    /** Tests whether the database can be read. */
    void ping() throws SQLException {
        execute("SELECT 1 FROM " + table.name() + " LIMIT 1");
    }

    /** Tests whether the database can be written. */
    void testWrite(Instant now) throws SQLException {
        session().update(table.testRow(), SqliteTime.format(now));
    }

    private Session session() throws SQLException {
        if (session == null) {
            if (closed) {
                throw new SQLException("the database is closed");
            }
            session = Session.withStatementCache(opener.get());
        }
        return session;
    }

    private void release() {
        SqliteDatabase.closeQuietly(session);
        session = null;
    }

    /** Closes the connection and its statements. */
    @Override
    public void close() {
        closed = true;
        release();
    }
}
