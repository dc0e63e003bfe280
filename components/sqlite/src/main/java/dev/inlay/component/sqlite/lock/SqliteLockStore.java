package dev.inlay.component.sqlite.lock;

import dev.inlay.component.sqlite.SqliteDatabase;
import dev.inlay.component.sqlite.internal.BatchedDatabase;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.time.TimeSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Locks in a table. Each operation runs in a write transaction, and reads the clock of the machine when it has that. Times are
 * milliseconds since 1970.
 */
final class SqliteLockStore implements LockStore {

    private static final Logger LOG = LoggerFactory.getLogger(SqliteLockStore.class);

    private static final List<String> STEPS = List.of(
            "CREATE TABLE locks (key TEXT PRIMARY KEY, owner TEXT NOT NULL, expires INTEGER NOT NULL) WITHOUT ROWID",
            "CREATE INDEX locks_expires ON locks (expires)",
            "CREATE TABLE lock_token (token INTEGER NOT NULL)",
            "INSERT INTO lock_token VALUES (0)");

    private final SqliteDatabase file;
    private final BatchedDatabase database;
    private final String name;
    private final TimeSource time;

    SqliteLockStore(SqliteDatabase file, String name, TimeSource time) {
        this.file = file;
        this.database = new BatchedDatabase(file, "inlay-locks", time);
        this.name = name;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return database.open("locks", connection -> {
            file.migrate(connection, "metadata", "lock-migrations", STEPS);
            LOG.warn(
                    "Lock store {} is the {}: its locks exclude only processes on this machine that use this file. For instances on"
                            + " several machines or in containers, configure {} with the type lock.redis or lock.postgresql",
                    name,
                    address(),
                    name);
        });
    }

    @Override
    public Mono<Long> tryLock(String key, String owner, Duration expiry) {
        return database.run(connection -> {
            long now = deleteExpired(connection);
            if (update(connection, "INSERT OR IGNORE INTO locks VALUES (?, ?, ?)", key, owner, end(now, expiry)) == 0) {
                return null;
            }
            // With the clock, tokens keep growing when the file is deleted or replaced by another store.
            String next = "UPDATE lock_token SET token = max(token + 1, ?) RETURNING token";
            return number(connection, next, TimeUnit.MILLISECONDS.toMicros(now));
        });
    }

    @Override
    public Mono<Boolean> renew(String key, String owner, Duration expiry) {
        return database.run(connection -> {
            long end = end(deleteExpired(connection), expiry);
            return update(connection, "UPDATE locks SET expires = ? WHERE key = ? AND owner = ?", end, key, owner) > 0;
        });
    }

    @Override
    public Mono<UnlockStatus> unlock(String key, String owner) {
        return database.run(connection -> {
            deleteExpired(connection);
            if (update(connection, "DELETE FROM locks WHERE key = ? AND owner = ?", key, owner) > 0) {
                return UnlockStatus.SUCCESS;
            }
            return number(connection, "SELECT count(*) FROM locks WHERE key = ?", key) == 0
                    ? UnlockStatus.LOCK_DOES_NOT_EXIST
                    : UnlockStatus.LOCK_BELONGS_TO_OTHERS;
        });
    }

    private static long end(long now, Duration expiry) {
        return now + expiry.toMillis();
    }

    /** Returns the current time. */
    private long deleteExpired(Connection connection) throws SQLException {
        long now = time.now().toEpochMilli();
        update(connection, "DELETE FROM locks WHERE expires < ?", now);
        return now;
    }

    private static int update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }

    private static long number(Connection connection, String sql, Object value) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setObject(1, value);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    throw new SQLException("no row for " + sql);
                }
                return row.getLong(1);
            }
        }
    }

    @Override
    public Mono<Void> ping() {
        return database.read(connection -> number(connection, "SELECT count(*) FROM locks WHERE key = ?", ""))
                .then();
    }

    @Override
    public String address() {
        return file.address().displayName();
    }

    @Override
    public Mono<Void> close() {
        return database.close();
    }
}
