package dev.inlay.component.sqlite.internal.lock;

import dev.inlay.component.sqlite.internal.BatchedDatabase;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import dev.inlay.internal.sql.Session;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.time.TimeSource;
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
        return database.open("locks", session -> {
            file.migrate(session.connection(), "metadata", "lock-migrations", STEPS);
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
        return database.run((long) key.length() + owner.length(), session -> {
            long now = deleteExpired(session);
            if (session.update("INSERT OR IGNORE INTO locks VALUES (?, ?, ?)", key, owner, end(now, expiry)) == 0) {
                return null;
            }
            // With the clock, tokens keep growing when the file is deleted or replaced by another store.
            String next = "UPDATE lock_token SET token = max(token + 1, ?) RETURNING token";
            return number(session, next, TimeUnit.MILLISECONDS.toMicros(now));
        });
    }

    @Override
    public Mono<Boolean> renew(String key, String owner, Duration expiry) {
        return database.run((long) key.length() + owner.length(), session -> {
            long end = end(deleteExpired(session), expiry);
            return session.update("UPDATE locks SET expires = ? WHERE key = ? AND owner = ?", end, key, owner) > 0;
        });
    }

    @Override
    public Mono<UnlockStatus> unlock(String key, String owner) {
        return database.run((long) key.length() + owner.length(), session -> {
            deleteExpired(session);
            if (session.update("DELETE FROM locks WHERE key = ? AND owner = ?", key, owner) > 0) {
                return UnlockStatus.SUCCESS;
            }
            return number(session, "SELECT count(*) FROM locks WHERE key = ?", key) == 0
                    ? UnlockStatus.LOCK_DOES_NOT_EXIST
                    : UnlockStatus.LOCK_BELONGS_TO_OTHERS;
        });
    }

    private static long end(long now, Duration expiry) {
        return now + expiry.toMillis();
    }

    /** Returns the current time. */
    private long deleteExpired(Session session) throws SQLException {
        long now = time.now().toEpochMilli();
        session.update("DELETE FROM locks WHERE expires < ?", now);
        return now;
    }

    private static long number(Session session, String sql, Object value) throws SQLException {
        Long number = session.queryFirst(sql, row -> row.require(0, Long.class), value);
        if (number == null) {
            throw new SQLException("no row for " + sql);
        }
        return number;
    }

    @Override
    public Mono<Void> ping() {
        return database.read(session -> number(session, "SELECT count(*) FROM locks WHERE key = ?", ""))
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
