package dev.inlay.internal.sql;

import dev.inlay.internal.concurrent.Alarm;
import dev.inlay.internal.concurrent.BoundedQueue;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.sql.Connector.Fault;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.time.ElasticScheduler;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The connections to one database, with a thread for each. Calls wait in one FIFO queue without a thread. Connects when there is
 * something to do. Thread-safe.
 *
 * <p>A call fails for lack of a connection only if the pool has none at all. If the server refuses one more, as at {@code
 * max_connections}, the calls share those that are open, and the pool tries to grow again after a back-off.
 */
public final class ConnectionPool {

    private static final Duration GROWTH_BACKOFF = Duration.ofSeconds(1);
    private static final Duration TIMEOUT_PRECISION = Duration.ofMillis(50);
    /** A server ends a deadlock in favour of the others, so few attempts are needed. */
    private static final int MAX_DEADLOCK_ATTEMPTS = 20;
    /** Behind a load balancer, the second connection may still lead to the former primary. */
    private static final int MAX_FAILOVER_ATTEMPTS = 3;

    private final Connector connector;
    private final int size;
    private final Duration maxIdleTime;
    private final TimeSource time;

    /** Reuses the thread that was idle last, so that the others end while the application only polls. */
    private final ElasticScheduler threads;

    private final IdleSessions idle;
    private final Alarm timeouts;
    private final Disposable.Swap idleEviction = Disposables.swap();

    // Guarded by this.
    private final BoundedQueue<PooledCall<?>> queue;
    /** Calls for which no connection could be opened. They precede the queue. */
    private final Deque<PooledCall<?>> deferred = new ArrayDeque<>();

    /** The calls that have a connection, or for which one is being opened. */
    private final List<PooledCall<?>> active = new ArrayList<>();

    private int workers;

    private boolean isEvictionScheduled;
    private long refusedAtNanos;
    /** How many connections there were when the server refused another one. */
    private int reducedSize;

    /**
     * @param name of the threads
     * @param size the maximum number of connections
     * @param maxIdleTime after this time an unused connection is closed; zero for never
     */
    public ConnectionPool(String name, Connector connector, int size, Duration maxIdleTime, TimeSource time) {
        this.connector = connector;
        this.size = size;
        this.reducedSize = size;
        this.maxIdleTime = maxIdleTime;
        this.time = time.uncontrolled();
        this.threads = new ElasticScheduler(size, DetachedThreads.factory(name));
        this.timeouts = new Alarm(this::expireOverdue, TIMEOUT_PRECISION, this.time);
        this.idle = new IdleSessions(this.time);
        this.queue = new BoundedQueue<>("the database at " + connector.address(), QueueLimit.STANDARD);
    }

    public int size() {
        return size;
    }

    Connector connector() {
        return connector;
    }

    TimeSource time() {
        return time;
    }

    void submit(PooledCall<?> call) {
        RejectedExecutionException rejection;
        boolean needsWorker;
        synchronized (this) {
            rejection = queue.offer(call);
            needsWorker = rejection == null && workers < currentSize();
            workers += needsWorker ? 1 : 0;
        }
        timeouts.checkIn(call.remaining(time.nanoTime()));
        try {
            if (rejection != null) {
                call.fail(rejection);
            } else if (needsWorker) {
                threads.schedule(this::work);
            }
        } catch (RejectedExecutionException closedMeanwhile) {
            call.fail(queue.closed());
        }
    }

    /** Work that is running continues: closing its connection would not stop the server. */
    void cancel(PooledCall<?> call) {
        if (call.end() && !call.hasBegun()) {
            dequeue(call);
        }
    }

    private synchronized void dequeue(PooledCall<?> call) {
        queue.remove(call);
    }

    private void expireOverdue() {
        List<PooledCall<?>> calls;
        synchronized (this) {
            calls = Stream.concat(Stream.concat(active.stream(), deferred.stream()), queue.stream())
                    .toList();
        }
        long now = time.nanoTime();
        for (PooledCall<?> call : calls) {
            long remaining = call.remaining(now);
            if (remaining > 0) {
                timeouts.checkIn(remaining);
            } else if (!call.isExpired) {
                expire(call);
            }
        }
    }

    /** Only once for each call: its abort holds its lock, and MariaDB's driver first connects to the server, which may be silent. */
    private void expire(PooledCall<?> call) {
        call.isExpired = true;
        boolean isAwaited = call.end();
        boolean hasBegun = call.hasBegun();
        dequeue(call);
        if (hasBegun) {
            Schedulers.boundedElastic().schedule(call::abort);
        }
        if (isAwaited) {
            call.report(connector.failure(timedOut(call.timeout), !hasBegun));
        }
    }

    static SQLException timedOut(Duration timeout) {
        return new SQLTimeoutException("no response within the timeout of " + Durations.format(timeout), "08006");
    }

    private int currentSize() {
        if (reducedSize < size && time.since(refusedAtNanos).compareTo(GROWTH_BACKOFF) >= 0) {
            reducedSize = size;
        }
        return reducedSize;
    }

    private void work() {
        for (PooledCall<?> call = next(); call != null; call = next()) {
            execute(call);
        }
        scheduleIdleEviction();
    }

    /** Null ends the worker. */
    private synchronized @Nullable PooledCall<?> next() {
        PooledCall<?> call = workers > currentSize() ? null : deferred.isEmpty() ? queue.poll() : deferred.poll();
        if (call == null) {
            workers--;
        } else {
            active.add(call);
        }
        return call;
    }

    private <T> void execute(PooledCall<T> call) {
        boolean isDeferred = false;
        try {
            for (int attempt = 1; !call.isOver(); attempt++) {
                int generation = idle.generation();
                Session session;
                try {
                    session = acquire(call.setup);
                } catch (SQLException e) {
                    if (attempt < MAX_FAILOVER_ATTEMPTS && connector.classify(e) == Fault.READ_ONLY) {
                        continue;
                    }
                    isDeferred = defer(call);
                    if (!isDeferred) {
                        call.fail(connector.failure(e, true));
                    }
                    return;
                }
                attempt(call, attempt, session, generation);
            }
        } catch (RuntimeException e) {
            call.fail(e);
        } catch (Error e) {
            // Reactor's operators throw errors instead of passing them on.
            call.fail(new ExecutionException(e));
        } finally {
            // Another worker may have taken a deferred call already.
            if (!isDeferred) {
                synchronized (this) {
                    active.remove(call);
                }
            }
        }
    }

    private Session acquire(SessionSetup setup) throws SQLException {
        Session session = idle.take(setup);
        return session == null ? connector.open() : session;
    }

    /** Leaves the call to the other connections; false if there are none. */
    private synchronized boolean defer(PooledCall<?> call) {
        active.remove(call);
        int others = active.size() + idle.size();
        if (others > 0) {
            refusedAtNanos = time.nanoTime();
            reducedSize = Math.min(others, size);
            deferred.add(call);
        }
        return others > 0;
    }

    /** Answers the call, unless it is to be repeated. The connection is released first, so that the caller's next call finds it. */
    private <T> void attempt(PooledCall<T> call, int attempt, Session session, int generation) {
        T result;
        try {
            result = call.run(session);
        } catch (SQLException e) {
            Fault fault = connector.classify(e);
            if (fault == Fault.DISCONNECTED || fault == Fault.READ_ONLY) {
                idle.evictAll(generation);
            }
            idle.release(session, generation);
            if (attempt >= maxAttempts(fault, call.kind)) {
                call.fail(connector.failure(e, false));
            }
            return;
        } catch (RuntimeException e) {
            idle.release(session, generation);
            throw e;
        } catch (Error e) {
            // It may have been thrown in the middle of a packet.
            session.abort();
            session.close();
            throw e;
        }
        idle.release(session, generation);
        call.succeed(result);
    }

    private static int maxAttempts(Fault fault, PooledCall.Kind kind) {
        return switch (fault) {
            case DEADLOCK -> MAX_DEADLOCK_ATTEMPTS;
            case READ_ONLY -> MAX_FAILOVER_ATTEMPTS;
            case DISCONNECTED -> kind == PooledCall.Kind.READ ? 2 : 1;
            case OTHER -> 1;
        };
    }

    private void scheduleIdleEviction() {
        synchronized (this) {
            if (isEvictionScheduled || maxIdleTime.isZero() || idle.size() == 0) {
                return;
            }
            isEvictionScheduled = true;
        }
        idleEviction.replace(Mono.delay(maxIdleTime.dividedBy(2), time.scheduler())
                .then(blocking(() -> {
                    idle.evictUnusedFor(maxIdleTime);
                    synchronized (this) {
                        isEvictionScheduled = false;
                    }
                    scheduleIdleEviction();
                }))
                .subscribe());
    }

    /** Breaks the connections on which work is running, for a caller who cannot wait for the timeout of a silent one. */
    public void abortRunning() {
        List<PooledCall<?>> running;
        synchronized (this) {
            running = List.copyOf(active);
        }
        running.forEach(call -> Schedulers.boundedElastic().schedule(call::abort));
    }

    /** Closes all connections, those in use after their work. Later calls open new ones. */
    public Mono<Void> evictAll() {
        return blocking(() -> idle.evictAll(idle.generation()));
    }

    /** Rejects later calls. Those that were accepted can finish; their connections are closed afterwards. */
    public Mono<Void> close() {
        return blocking(() -> {
            synchronized (this) {
                queue.close();
            }
            idleEviction.dispose();
            threads.finish();
            idle.close();
        });
    }

    /** Not on the pool's threads, which may all be waiting. */
    private static Mono<Void> blocking(Runnable task) {
        return Mono.<Void>fromRunnable(task).subscribeOn(Schedulers.boundedElastic());
    }
}
