package dev.inlay.internal.concurrent;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * One timer for many deadlines: runs a check at the earliest one. The check must find what is due, and ask again for the others. A timer
 * for each deadline would wake a thread for each. Thread-safe.
 */
public final class Alarm {

    private static final long NEVER = Long.MAX_VALUE;

    private final Runnable check;
    private final long minDelay;
    private final TimeSource time;
    private final long origin;
    private final Disposable.Swap timer = Disposables.swap();

    /** When the check runs next, in nanoseconds since {@link #origin}. */
    private long next = NEVER;

    /**
     * @param check must not block
     * @param minDelay deadlines that follow each other within this time are checked together
     */
    public Alarm(Runnable check, Duration minDelay, TimeSource time) {
        this.check = check;
        this.minDelay = minDelay.toNanos();
        this.time = time;
        this.origin = time.nanoTime();
    }

    /** Runs the check after this time, or earlier. {@link Long#MAX_VALUE} asks for none. */
    public synchronized void checkIn(long nanos) {
        long delay = Math.max(nanos, minDelay);
        long elapsed = time.nanoTime() - origin;
        if (delay < next - elapsed) {
            next = elapsed + delay;
            timer.update(time.detachedScheduler().schedule(this::ring, delay, TimeUnit.NANOSECONDS));
        }
    }

    private void ring() {
        synchronized (this) {
            next = NEVER;
        }
        check.run();
    }

    /** No check runs after this. */
    public void close() {
        timer.dispose();
    }
}
