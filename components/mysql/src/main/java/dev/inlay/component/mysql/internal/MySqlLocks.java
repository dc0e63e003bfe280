package dev.inlay.component.mysql.internal;

import dev.inlay.internal.lock.LockStatements;
import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.MySqlRows;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.lock.UnlockStatus;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keys and owners are bytes, which have no collation. {@code last_insert_id} carries the token out of the statement that computes it, since
 * MySQL has no {@code returning}.
 *
 * <p>The time of a statement is that before it has waited for the row. That can only shorten a lock, and refuse one that has just expired.
 */
record MySqlLocks(String table) implements LockStatements {

    private static final String NOW = MySqlProbes.NOW;
    private static final String EXPIRY = NOW + " + ? * 1000";
    private static final String IS_HELD = " where lock_key = ? and owner = ? and expires_at > " + NOW;

    private static final int MAX_KEY_BYTES = 3_072;
    private static final int MAX_CLEANUP_ROWS = 100_000;

    /** Add steps at the end, and never change one that was released. */
    @Override
    public SqlFormat format() {
        return new SqlFormat(
                "the table " + table, ServerAccess.versionMark(table + "_version"), List.of(List.of("""
                create table if not exists %s (
                  lock_key varbinary(3072) not null primary key,
                  owner blob,
                  expires_at bigint not null,
                  token bigint not null
                ) engine = InnoDB row_format = dynamic""".formatted(
                                table))));
    }

    @Override
    public String tables() {
        return table + "_version, " + table;
    }

    @Override
    public @Nullable Long acquire(Session session, String key, String owner, long millis) throws SQLException {
        // Otherwise "insert ignore" would cut it.
        MySqlKeys.checkLength("the key of the lock", key, MAX_KEY_BYTES);
        String takeOver = "update " + table + " set owner = ?, expires_at = " + EXPIRY
                + ", token = last_insert_id(greatest(token + 1, " + NOW
                + ")) where lock_key = ? and (owner is null or expires_at <= " + NOW + ")";
        String create = "insert ignore into " + table + " (owner, expires_at, token, lock_key) values (?, " + EXPIRY
                + ", last_insert_id(" + NOW + "), ?)";
        return session.update(takeOver, owner, millis, key) > 0 || session.update(create, owner, millis, key) > 0
                ? session.queryFirst("select last_insert_id()", row -> row.require(0, Long.class))
                : null;
    }

    @Override
    public boolean renew(Session session, String key, String owner, long millis) throws SQLException {
        return session.update("update " + table + " set expires_at = " + EXPIRY + IS_HELD, millis, key, owner) > 0;
    }

    @Override
    public UnlockStatus release(Session session, String key, String owner) throws SQLException {
        if (session.update("update " + table + " set owner = null, expires_at = " + NOW + IS_HELD, key, owner) > 0) {
            return UnlockStatus.SUCCESS;
        }
        String ofOthers = "select 1 from " + table + " where lock_key = ? and owner <> ? and expires_at > " + NOW;
        return session.query(ofOthers, row -> true, key, owner).isEmpty()
                ? UnlockStatus.LOCK_DOES_NOT_EXIST
                : UnlockStatus.LOCK_BELONGS_TO_OTHERS;
    }

    @Override
    public long cleanUp(Session session) throws SQLException {
        String isOld = " where greatest(expires_at, token) < " + NOW + " - 600000000";
        return new MySqlRows(table, "lock_key", isOld, List.of()).delete(session, MAX_CLEANUP_ROWS);
    }
}
