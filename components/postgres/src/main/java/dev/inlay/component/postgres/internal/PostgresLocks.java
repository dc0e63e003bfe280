package dev.inlay.component.postgres.internal;

import dev.inlay.internal.lock.LockStatements;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import dev.inlay.lock.UnlockStatus;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Each operation is one statement. It uses {@code clock_timestamp()}, because {@code now()} would be the time before it has waited for the row. */
final class PostgresLocks implements LockStatements {

    private static final String ACQUIRE = """
            insert into %s as held (key, owner, expires_at, token)
            values ($1, $2, clock_timestamp() + $3 * interval '1 millisecond', (extract(epoch from clock_timestamp()) * 1000000)::bigint)
            on conflict (key) do update
            set owner = excluded.owner,
                expires_at = clock_timestamp() + $3 * interval '1 millisecond',
                token = greatest(held.token + 1, excluded.token)
            where held.owner is null or held.expires_at <= clock_timestamp()
            returning token""";

    private static final String RENEW = """
            update %s set expires_at = clock_timestamp() + $3 * interval '1 millisecond'
            where key = $1 and owner = $2 and expires_at > clock_timestamp()
            returning token""";

    private static final String RELEASE = """
            with released as (
              update %1$s set owner = null, expires_at = clock_timestamp()
              where key = $1 and owner = $2 and expires_at > clock_timestamp()
              returning token)
            select case
              when exists (select from released) then 'SUCCESS'
              when exists (select from %1$s where key = $1 and owner <> $2 and expires_at > clock_timestamp())
                then 'LOCK_BELONGS_TO_OTHERS'
              else 'LOCK_DOES_NOT_EXIST' end""";

    /** A row goes when the clock is well past its token. Instances that clean up at the same time do not wait for each other. */
    private static final String CLEAN_UP = """
            delete from %1$s where key in (
              select key from %1$s
              where greatest(expires_at, to_timestamp(token / 1000000)) < now() - interval '10 minutes'
              limit 100000 for update skip locked)""";

    private final String table;
    private final String acquire;
    private final String renew;
    private final String release;

    PostgresLocks(String table) {
        this.table = table;
        this.acquire = ACQUIRE.formatted(table);
        this.renew = RENEW.formatted(table);
        this.release = RELEASE.formatted(table);
    }

    /** Add steps at the end, and never change one that was released. */
    private static List<List<String>> steps(String table) {
        return List.of(List.of("""
                create table %s (
                  key text collate "C" primary key,
                  owner text,
                  expires_at timestamptz not null,
                  token bigint not null
                )""".formatted(table)));
    }

    @Override
    public SqlFormat format() {
        return new SqlFormat("the table " + table, VersionMark.rows(table + "_version", "step"), steps(table));
    }

    @Override
    public String tables() {
        return table + "_version, " + table;
    }

    @Override
    public @Nullable Long acquire(Session session, String key, String owner, long millis) throws SQLException {
        return session.queryFirst(acquire, row -> row.require(0, Long.class), key, owner, millis);
    }

    @Override
    public boolean renew(Session session, String key, String owner, long millis) throws SQLException {
        return !session.query(renew, row -> true, key, owner, millis).isEmpty();
    }

    @Override
    public UnlockStatus release(Session session, String key, String owner) throws SQLException {
        return session.query(release, row -> UnlockStatus.valueOf(row.require(0, String.class)), key, owner)
                .get(0);
    }

    @Override
    public long cleanUp(Session session) throws SQLException {
        return session.update(CLEAN_UP.formatted(table));
    }
}
