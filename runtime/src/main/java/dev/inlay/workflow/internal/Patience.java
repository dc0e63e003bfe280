package dev.inlay.workflow.internal;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

/** The timeout after which senders no longer wait for a workflow's code. Only for tasks of the activation's {@link Serial}. */
final class Patience {

    /** Below the drain timeout of actors. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final TimeSource time;
    private final Runnable onTimeout;
    private @Nullable Disposable timer;
    private boolean isOver;

    /** @param onTimeout is called on any thread, and must lead to {@link #reset} */
    Patience(TimeSource time, Runnable onTimeout) {
        this.time = time;
        this.onTimeout = onTimeout;
    }

    boolean isOver() {
        return isOver;
    }

    /** Starts the timer, unless it is running. */
    void start() {
        if (timer == null) {
            timer = time.detachedScheduler().schedule(onTimeout, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Stops the timer. */
    void reset(boolean over) {
        isOver = over;
        if (timer != null) {
            timer.dispose();
            timer = null;
        }
    }
}
