package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.history.Abort;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Code on a thread of its own that runs only while the thread that has resumed it waits. */
final class Coroutine {

    private final Abort abort;
    private final Semaphore resumed = new Semaphore(0);
    private final Semaphore suspended = new Semaphore(0);
    private final Lock exit;
    private volatile boolean isClosed;

    /** Only for its thread. */
    private boolean holdsExit;

    /** Guarded by this. */
    private @Nullable Thread thread;

    /** @param exit is shared by the coroutines of a run, so that their {@code finally} blocks run one at a time even after {@link #close} */
    Coroutine(Abort abort, Lock exit) {
        this.abort = abort;
        this.exit = exit;
    }

    /** Returns when the code suspends or has ended. */
    void start(Executor threads, Runnable code) {
        threads.execute(() -> {
            setThread(Thread.currentThread());
            try {
                code.run();
            } catch (Abort.Signal ended) {
                // The thread that has resumed this one finds the reason in the Abort.
            } finally {
                setThread(null);
                if (holdsExit) {
                    exit.unlock();
                }
                suspended.release();
            }
        });
        awaitSuspension();
    }

    /** Returns when the code suspends again or has ended. */
    void resume() {
        resumed.release();
        awaitSuspension();
    }

    /** An interrupt stops the run. The code may be blocked by a lock of another branch, so this thread ends its own code without waiting. */
    private void awaitSuspension() {
        try {
            suspended.acquire();
        } catch (InterruptedException stopped) {
            Abort.Signal end = abort.raise(new CancellationException());
            interrupt();
            throw end;
        }
    }

    /** For its own thread. Returns at the next {@link #resume}, or after {@link #close}. */
    @SuppressWarnings("LockNotBeforeTry") // The lock is held until the code has ended.
    void suspend() {
        suspended.release();
        resumed.acquireUninterruptibly();
        if (isClosed) {
            exit.lock();
            holdsExit = true;
        }
    }

    /** Lets suspended code go on, without waiting for it. The caller must have aborted the run. */
    void close() {
        isClosed = true;
        resumed.release();
    }

    private synchronized void setThread(@Nullable Thread own) {
        thread = own;
    }

    private synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
