package dev.inlay.internal.lock;

import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.sql.SqlServer;
import dev.inlay.internal.sql.Work;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Locks as rows, since the locks of a session neither expire nor pass a pooler.
 *
 * <p>The row of a free lock stays for a while with its token, and the next token is computed under the lock of that row. A token is at
 * least the server's time in microseconds, so the order also holds when the row is deleted, or lost in a failover.
 */
public final class SqlLockStore implements LockStore {

    private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

    private final SqlServer server;
    private final Database database;
    private final LockStatements statements;
    private final TimeSource time;
    private final Disposable.Swap cleanup = Disposables.swap();

    public SqlLockStore(SqlServer server, Database database, LockStatements statements, TimeSource time) {
        this.server = server;
        this.database = database;
        this.statements = statements;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        Mono<Long> cleanUp = database.run(0, statements::cleanUp);
        return server.migrate(statements.format(), statements.tables())
                .doOnSuccess(done -> cleanup.update(ExpiryCleanup.repeat(CLEANUP_INTERVAL, cleanUp, time)));
    }

    @Override
    public Mono<Long> tryLock(String key, String owner, Duration expiry) {
        return run(key, owner, session -> statements.acquire(session, key, owner, expiry.toMillis()));
    }

    @Override
    public Mono<Boolean> renew(String key, String owner, Duration expiry) {
        return run(key, owner, session -> statements.renew(session, key, owner, expiry.toMillis()));
    }

    @Override
    public Mono<UnlockStatus> unlock(String key, String owner) {
        return run(key, owner, session -> statements.release(session, key, owner));
    }

    private <T> Mono<T> run(String key, String owner, Work<T> work) {
        return database.run((long) key.length() + owner.length(), work);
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
