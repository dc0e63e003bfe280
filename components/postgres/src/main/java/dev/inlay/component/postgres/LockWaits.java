package dev.inlay.component.postgres;

import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.Work;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Runs the statements of a state store that may meet a lock, as that of a long transaction of the application. They give up after {@link
 * #LOCK_TIMEOUT}, without an effect, and are repeated here. One of them at a time then waits in the server's queue for the lock; the
 * others try with a back-off, and occupy no connection meanwhile. Thread-safe.
 */
final class LockWaits implements Sql {

    /** Longer than the commit of another single statement takes. */
    static final String LOCK_TIMEOUT = "100ms";

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(20);
    private static final Duration MAX_BACKOFF = Duration.ofMillis(500);

    private final Database database;
    private final Retry backoff;
    private final AtomicBoolean isOneWaiting;

    /** @param isOneWaiting the same for all stores that share the pool */
    LockWaits(Database database, AtomicBoolean isOneWaiting, TimeSource time) {
        this.isOneWaiting = isOneWaiting;
        this.database = database;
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
        return untilUnlocked(Database.sizeOf(parameters), session -> session.update(sql, parameters));
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return untilUnlocked(Database.sizeOf(parameters), session -> session.query(sql, read, parameters));
    }

    /** For work that only reads, and so meets only locks of the whole table. */
    <T> Mono<T> read(Work<T> work) {
        return database.read(work).onErrorResume(LockWaits::isLockTimeout, locked -> untilUnlocked(0, work));
    }

    private <T> Mono<T> untilUnlocked(long bytes, Work<T> work) {
        Mono<T> attempt = database.transaction(bytes, session -> {
            boolean waits = isOneWaiting.compareAndSet(false, true);
            try {
                // With a limit, because the server would go on waiting after the client has given up.
                long millis = waits ? Math.min(database.timeout().toMillis(), Integer.MAX_VALUE) : 1;
                session.execute("set local lock_timeout = " + millis);
                return work.run(session);
            } finally {
                if (waits) {
                    isOneWaiting.set(false);
                }
            }
        });
        return database.withTimeout(attempt.retryWhen(backoff));
    }
}
