package dev.inlay.internal.sql;

import dev.inlay.internal.concurrent.BoundedQueue;
import java.sql.SQLException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.MonoSink;

/** Work on its way through a {@link ConnectionPool}. Its caller gets one answer: the result, a failure, or the timeout. */
final class Call<T> implements BoundedQueue.Sized {

    enum Kind {
        /** Has no effect, so it can be repeated when its connection breaks. */
        READ,
        WRITE,
        TRANSACTION
    }

    final Kind kind;
    final SessionSetup setup;
    /** Outlives a cancellation, because only the timeout frees a thread that waits for a server that has vanished. */
    final Disposable.Swap timeout = Disposables.swap();

    private final long bytes;
    private final Work<T> work;
    private final MonoSink<T> sink;
    private final AtomicBoolean isOver = new AtomicBoolean();

    /** Guarded by this. */
    private @Nullable Session running;

    private boolean hasBegun;

    Call(Kind kind, long bytes, SessionSetup setup, Work<T> work, MonoSink<T> sink) {
        this.kind = kind;
        this.bytes = bytes;
        this.setup = setup;
        this.work = work;
        this.sink = sink;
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
        timeout.dispose();
        if (end()) {
            sink.success(result);
        }
    }

    void fail(Throwable error) {
        timeout.dispose();
        if (end()) {
            sink.error(error);
        }
    }

    /** For whoever has {@linkplain #end ended} the call. */
    void report(Throwable error) {
        sink.error(error);
    }
}
