package dev.inlay.internal.sql;

import dev.inlay.internal.concurrent.BoundedQueue;
import dev.inlay.internal.time.EventLoops;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/** Work on its way through a {@link ConnectionPool}. Its caller gets one answer: the result, a failure, or the timeout. */
final class PooledCall<T> implements BoundedQueue.Sized {

    enum Kind {
        /** Has no effect, so it can be repeated when its connection breaks. */
        READ,
        WRITE,
        TRANSACTION
    }

    final Kind kind;
    final SessionSetup setup;
    /** Zero for none. Outlives a cancellation, because only the timeout frees a thread that waits for a server that has vanished. */
    final Duration timeout;

    /** Whether the pool has acted on the timeout. The work may still be running. */
    volatile boolean isExpired;

    private final long startNanos;
    private final long bytes;
    private final Work<T> work;
    private final MonoSink<T> sink;
    private final AtomicBoolean isOver = new AtomicBoolean();

    /** Guarded by this. */
    private @Nullable Session running;

    private boolean hasBegun;

    /** The event loop of the caller, if it has one. An answer that went through another thread would only be sent back there. */
    private final @Nullable Executor eventLoop = EventLoops.current();

    PooledCall(Database database, Kind kind, long bytes, Work<T> work, MonoSink<T> sink) {
        this.kind = kind;
        this.bytes = bytes;
        this.setup = database.setup();
        this.timeout = database.timeout();
        this.startNanos = database.pool().time().nanoTime();
        this.work = work;
        this.sink = sink;
    }

    /** The nanoseconds until the timeout; {@link Long#MAX_VALUE} without one. */
    long remaining(long now) {
        return timeout.isZero() ? Long.MAX_VALUE : timeout.toNanos() - (now - startNanos);
    }

    @Override
    public long bytes() {
        return bytes;
    }

    /** Whether a statement may have been sent. Final once the call {@linkplain #end is over}. */
    synchronized boolean hasBegun() {
        return hasBegun;
    }

    boolean isOver() {
        return isOver.get();
    }

    /** Whether this was the first end. Work that has not begun will not begin. */
    boolean end() {
        return !isOver.getAndSet(true);
    }

    /** @throws CancellationException if the call is over; a transaction is then rolled back */
    @Nullable T run(Session session) throws SQLException {
        synchronized (this) {
            checkNotOver();
            hasBegun = true;
            running = session;
        }
        try {
            return setup.run(session, kind == Kind.TRANSACTION ? this::inTransaction : work);
        } finally {
            synchronized (this) {
                running = null;
            }
        }
    }

    private @Nullable T inTransaction(Session session) throws SQLException {
        return session.transaction(open -> {
            T result = work.run(open);
            checkNotOver();
            return result;
        });
    }

    private void checkNotOver() {
        if (isOver()) {
            throw new CancellationException();
        }
    }

    /** Breaks the connection on which the work runs. Holds the lock, so that the connection is not another call's by then. May block. */
    synchronized void abort() {
        if (running != null) {
            running.abort();
        }
    }

    void succeed(@Nullable T result) {
        if (end()) {
            answer(() -> sink.success(result));
        }
    }

    void fail(Throwable error) {
        if (end()) {
            report(error);
        }
    }

    /** For whoever has {@linkplain #end ended} the call. */
    void report(Throwable error) {
        answer(() -> sink.error(error));
    }

    private void answer(Runnable signal) {
        try {
            if (eventLoop != null) {
                eventLoop.execute(signal);
                return;
            }
        } catch (RejectedExecutionException ignored) {
            // The event loop has ended, but the caller may still be waiting.
        }
        signal.run();
    }
}
