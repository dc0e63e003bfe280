package dev.inlay.component.mysql;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.time.BlockingThreads;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import dev.inlay.time.internal.DetachedScheduler;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs blocking work on a few threads, each with a connection. When a connection shows that the server is gone or has become read-only, all
 * are replaced: the others lead to the same server. Calls fail with {@link MySqlException}, or with what the work throws.
 */
final class Database {

    private static final int CONNECTIONS = 8;

    /** InnoDB ends a deadlock at once, in favour of the others, so few repetitions are needed. */
    private static final int MAX_ATTEMPTS = 20;

    /** A connection that was unused for longer is tested first: servers and firewalls close idle ones. */
    private static final Duration TRUSTED_IDLE_TIME = Duration.ofMillis(500);

    private final Connector connector;
    private final Duration timeout;
    private final TimeSource time;
    private final Scheduler threads;
    private final Limiter limiter;
    private final Deque<Idle> idle = new ConcurrentLinkedDeque<>();

    /** Connections of earlier generations are closed instead of used. */
    private final AtomicInteger generation = new AtomicInteger();

    private final AtomicBoolean isClosed = new AtomicBoolean();

    private record Idle(Session session, int generation, Instant since) {}

    /** Connects when there is something to do. */
    Database(String name, Connector connector, Duration timeout, TimeSource time) {
        this.connector = connector;
        this.timeout = timeout;
        this.time = time;
        this.threads = BlockingThreads.create(CONNECTIONS, "inlay-" + name);
        this.limiter = new Limiter("state store " + name, CONNECTIONS, QueueLimit.STANDARD);
    }

    String address() {
        return connector.address();
    }

    /**
     * Does work with at most one effect, which is repeated if the server has refused it.
     *
     * @param bytes the memory that the work holds while it waits
     */
    <T> Mono<T> run(long bytes, Session.Work<T> work) {
        return submit(bytes, false, isAbandoned -> work);
    }

    /** Does work without an effect, which is also repeated once if the connection breaks. */
    <T> Mono<T> read(long bytes, Session.Work<T> work) {
        return submit(bytes, true, isAbandoned -> work);
    }

    /** The same for several statements, all or none. */
    <T> Mono<T> inTransaction(long bytes, Session.Work<T> work) {
        return submit(bytes, false, isAbandoned -> session -> {
            session.update("START TRANSACTION");
            try {
                T result = work.with(session);
                session.update(isAbandoned.get() ? "ROLLBACK" : "COMMIT");
                return result;
            } catch (SQLException | RuntimeException | Error e) {
                session.rollBack();
                throw e;
            }
        });
    }

    private <T> Mono<T> submit(long bytes, boolean isRead, Function<AtomicBoolean, Session.Work<T>> work) {
        return Mono.defer(() -> onThread(limiter.permit(bytes), isRead, work))
                .timeout(timeout, Mono.error(this::timedOut), time.scheduler())
                // What the caller does next must not occupy one of the few threads.
                .publishOn(DetachedScheduler.INSTANCE);
    }

    /** Work keeps its permit after its caller has left. Otherwise later work would wait in the threads' queue, which has no limit. */
    private <T> Mono<T> onThread(Limiter.Permit permit, boolean isRead, Function<AtomicBoolean, Session.Work<T>> work) {
        // Whoever sets it releases the permit.
        AtomicBoolean isTaken = new AtomicBoolean();
        Mono<T> call = Mono.create(sink -> {
            AtomicBoolean isAbandoned = new AtomicBoolean();
            sink.onCancel(() -> isAbandoned.set(true));
            threads.schedule(() -> {
                if (isTaken.getAndSet(true)) {
                    return;
                }
                try {
                    sink.success(repeat(work.apply(isAbandoned), isRead, isAbandoned));
                } catch (RuntimeException | Error e) {
                    sink.error(e);
                } finally {
                    permit.release();
                }
            });
        });
        return permit.acquire().then(call).doFinally(signal -> {
            if (!isTaken.getAndSet(true)) {
                permit.release();
            }
        });
    }

    private MySqlException timedOut() {
        String reason = "no response within " + Durations.format(timeout) + " (timeoutInSeconds)";
        return new MySqlException(address(), new SQLException(reason, "08S01"), false);
    }

    private <T> @Nullable T repeat(Session.Work<T> work, boolean isRead, AtomicBoolean isAbandoned) {
        for (int attempt = 1; !isAbandoned.get(); attempt++) {
            try {
                return attempt(work);
            } catch (MySqlException e) {
                // After a failover, a new connection may lead to the new primary.
                boolean needsNewConnection = isRead ? e.isOfServer() : e.isReadOnly();
                if (attempt >= (e.isDeadlock() ? MAX_ATTEMPTS : needsNewConnection ? 2 : 1)) {
                    throw e;
                }
            }
        }
        return null;
    }

    private <T> T attempt(Session.Work<T> work) {
        int used = generation.get();
        Session session = acquire(used);
        try {
            return work.with(session);
        } catch (SQLException e) {
            MySqlException failure = new MySqlException(address(), e, false);
            if (failure.isOfServer()) {
                generation.compareAndSet(used, used + 1);
            }
            throw failure;
        } catch (Error e) {
            // It may have been thrown in the middle of a packet.
            session.close();
            throw e;
        } finally {
            idle.push(new Idle(session, used, time.now()));
            if (isClosed.get()) {
                closeIdle();
            }
        }
    }

    private Session acquire(int current) {
        boolean isServerLost = false;
        for (Idle next = idle.poll(); next != null; next = idle.poll()) {
            if (!isServerLost && next.generation() >= current && next.session().isOpen()) {
                if (next.since().plus(TRUSTED_IDLE_TIME).isAfter(time.now())
                        || next.session().responds()) {
                    return next.session();
                }
                // The others have been idle even longer, and each test may take a second.
                isServerLost = true;
            }
            next.session().close();
        }
        try {
            return connector.open();
        } catch (SQLException e) {
            throw new MySqlException(address(), e, true);
        }
    }

    private void closeIdle() {
        for (Idle next = idle.poll(); next != null; next = idle.poll()) {
            next.session().close();
        }
    }

    /** Work in progress can finish; its connections are closed afterwards. */
    Mono<Void> close() {
        return Mono.<Void>fromRunnable(() -> {
                    if (!isClosed.getAndSet(true)) {
                        limiter.close();
                        threads.dispose();
                        closeIdle();
                    }
                })
                .subscribeOn(Schedulers.boundedElastic());
    }
}
