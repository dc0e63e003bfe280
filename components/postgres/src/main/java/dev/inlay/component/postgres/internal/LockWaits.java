package dev.inlay.component.postgres.internal;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.Work;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Runs the statements of a state store that may meet a lock, as that of a long transaction of the application. They give up after {@link
 * #LOCK_TIMEOUT}, without an effect, and are repeated here. One of them at a time then waits in the server's queue for the lock; the
 * others try with a back-off, and occupy no connection meanwhile. A timeout names the lock as its cause. A caller that cancels gets no
 * error, so there is a warning in the log instead. Thread-safe.
 */
final class LockWaits implements Sql {

    private static final Logger LOG = LoggerFactory.getLogger(LockWaits.class);

    /** Longer than the commit of another single statement takes. */
    private static final long LOCK_TIMEOUT_MILLIS = 100;

    static final String LOCK_TIMEOUT = LOCK_TIMEOUT_MILLIS + "ms";

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(20);
    private static final Duration MAX_BACKOFF = Duration.ofMillis(500);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    private final Database database;
    private final Retry backoff;
    private final AtomicBoolean isOneWaiting;
    private final RateLimit warnings;
    private final String advice;

    /** @param isOneWaiting the same for all stores that share the pool */
    LockWaits(Database database, String table, AtomicBoolean isOneWaiting, TimeSource time) {
        this.isOneWaiting = isOneWaiting;
        this.database = database;
        this.warnings = new RateLimit(LOG_INTERVAL, time);
        this.advice =
                "the key or its table is locked by an open transaction; cure: end it. This query lists the candidates, the oldest first:"
                        + " select distinct pid, application_name, xact_start, query from pg_locks join pg_stat_activity using (pid)"
                        + " where relation = '" + table + "'::regclass order by xact_start";
        this.backoff = Retry.backoff(Long.MAX_VALUE, FIRST_BACKOFF)
                .maxBackoff(MAX_BACKOFF)
                .scheduler(time.scheduler())
                .filter(LockWaits::isLockTimeout);
    }

    static boolean isLockTimeout(@Nullable Throwable error) {
        return error instanceof DatabaseException known && known.has(DatabaseException.LOCK_TIMEOUT);
    }

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return untilUnlocked(Database.sizeOf(parameters), false, session -> session.update(sql, parameters));
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return untilUnlocked(Database.sizeOf(parameters), false, session -> session.query(sql, read, parameters));
    }

    /** For a statement that only reads, and so meets only locks of the whole table. */
    <T> Mono<List<T>> select(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        long bytes = Database.sizeOf(parameters);
        Work<List<T>> work = session -> session.query(sql, read, parameters);
        return database.read(bytes, work)
                .onErrorResume(LockWaits::isLockTimeout, locked -> untilUnlocked(bytes, true, work));
    }

    private <T> Mono<T> untilUnlocked(long bytes, boolean hasMetLock, Work<T> work) {
        return Mono.defer(() -> {
            AtomicBoolean isLocked = new AtomicBoolean(hasMetLock);
            Mono<T> attempt = database.transaction(bytes, session -> attempt(session, isLocked.get(), work))
                    .doOnError(LockWaits::isLockTimeout, locked -> isLocked.set(true));
            return withTimeout(attempt.retryWhen(backoff), isLocked);
        });
    }

    private <T> @Nullable T attempt(Session session, boolean isLocked, Work<T> work) throws SQLException {
        boolean waits = isOneWaiting.compareAndSet(false, true);
        try {
            // The first wait is short, or a lock could not be told from a silent server.
            // The others have a limit, because the server would go on waiting after the client has given up.
            long millis = isLocked ? Math.min(database.timeout().toMillis(), Integer.MAX_VALUE) : LOCK_TIMEOUT_MILLIS;
            session.execute("set local lock_timeout = " + (waits ? millis : 1));
            return work.run(session);
        } finally {
            if (waits) {
                isOneWaiting.set(false);
            }
        }
    }

    /** Gives the timeout of a call to work that has met a lock, and waits elsewhere for its turn. */
    <T> Mono<T> withTimeout(Mono<T> work) {
        return Mono.defer(() -> withTimeout(work, new AtomicBoolean(true)));
    }

    private <T> Mono<T> withTimeout(Mono<T> work, AtomicBoolean isLocked) {
        return database.withTimeout(work)
                .onErrorMap(
                        DatabaseException.class,
                        error -> isLocked.get() && error.getCause() instanceof SQLTimeoutException
                                ? error.withAdvice(advice)
                                : error)
                .doOnTerminate(() -> isLocked.set(false))
                .doOnCancel(() -> {
                    if (isLocked.get() && warnings.tryAcquire()) {
                        LOG.warn("A call of PostgreSQL at {} was given up ({})", database.address(), advice);
                    }
                });
    }
}
