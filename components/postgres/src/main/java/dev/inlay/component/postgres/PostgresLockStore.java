package dev.inlay.component.postgres;

import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Locks as rows, since advisory locks neither expire nor pass a pooler. Each operation is one statement.
 *
 * <p>The row of a free lock stays for a while with its token, and the next token is computed under the lock of that row. A token is at
 * least the server's time in microseconds, so the order also holds when the row is deleted, or lost in a failover. Statements use
 * {@code clock_timestamp()}, because {@code now()} would be the time before they have waited for the row.
 */
final class PostgresLockStore implements LockStore {

    private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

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

    private final Server server;
    private final Database database;
    private final String table;
    private final TimeSource time;
    private final String acquire;
    private final String renew;
    private final String release;
    private final Disposable.Swap cleanup = Disposables.swap();

    PostgresLockStore(Server server, String table, TimeSource time) {
        this.server = server;
        this.database = server.database(Map.of());
        this.table = table;
        this.time = time;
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

    static SqlFormat format(String table) {
        return new SqlFormat("the table " + table, VersionMark.rows(table + "_version", "step"), steps(table));
    }

    @Override
    public Mono<Void> init() {
        Mono<Void> cleanUp = database.update(CLEAN_UP.formatted(table)).then();
        return server.migrate(format(table), List.of(), table + "_version, " + table)
                .doOnSuccess(done -> cleanup.update(ExpiryCleanup.repeat(CLEANUP_INTERVAL, cleanUp, time)));
    }

    @Override
    public Mono<Long> tryLock(String key, String owner, Duration expiry) {
        return token(acquire, key, owner, expiry);
    }

    @Override
    public Mono<Boolean> renew(String key, String owner, Duration expiry) {
        return token(renew, key, owner, expiry).hasElement();
    }

    /** Empty if the statement has changed no row. */
    private Mono<Long> token(String sql, String key, String owner, Duration expiry) {
        return database.queryFirst(sql, row -> row.require(0, Long.class), key, owner, expiry.toMillis());
    }

    @Override
    public Mono<UnlockStatus> unlock(String key, String owner) {
        return database.queryFirst(release, row -> UnlockStatus.valueOf(row.require(0, String.class)), key, owner);
    }

    @Override
    public Mono<Void> ping() {
        return server.ping();
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(cleanup::dispose).then(server.close());
    }
}
