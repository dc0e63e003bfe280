package dev.inlay.internal.workflow.typed.history;

import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Ends the code of a workflow where it is, and for good: each later call of that code ends it again, so that nothing has an effect that it does
 * in a {@code catch} or {@code finally}. Only for the code of the workflow.
 */
public final class Abort {

    /** Code that catches {@code Throwable} in a loop would never end. */
    private static final int MAX_SIGNALS = 10_000;

    /** No {@code Exception}, which the code would take for the failure of a step. */
    public static final class Signal extends Error {

        private static final long serialVersionUID = 1;

        private Signal() {
            super("the workflow goes on elsewhere or later; do not catch this", null, false, false);
        }
    }

    private volatile @Nullable RuntimeException reason;

    /** Of {@link #counted} alone, because each of thousands of branches gets a few. */
    private int signals;

    private @Nullable Thread counted;

    /** Returns what to throw. The first reason counts. */
    public Signal raise(RuntimeException cause) {
        if (reason == null) {
            reason = cause;
        } else if (!Thread.currentThread().equals(counted)) {
            counted = Thread.currentThread();
            signals = 0;
        } else if (++signals == MAX_SIGNALS) {
            LoggerFactory.getLogger(Abort.class)
                    .error(
                            "The code of a workflow keeps catching the Error that ends it, so its thread is lost (cure: catch Exception instead of Throwable)",
                            new IllegalStateException("where the code is"));
            while (!Thread.interrupted()) {
                LockSupport.park(this);
            }
            signals = 0;
        }
        return new Signal();
    }

    public Signal mismatch(String description) {
        return raise(
                new StuckException(
                        StuckReason.MISMATCH,
                        description
                                + " (cure: roll the code back, or guard the change with WorkflowContext.patched or a new version)"));
    }

    /** @param what the code does, and the cure */
    public Signal misuse(String what) {
        return raise(new StuckException(StuckReason.CODE_ERROR, "its code " + what));
    }

    public void check() {
        if (reason != null) {
            throw raise(reason);
        }
    }

    public @Nullable RuntimeException reason() {
        return reason;
    }
}
