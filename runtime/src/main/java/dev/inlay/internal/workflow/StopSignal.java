package dev.inlay.internal.workflow;

import dev.inlay.protocol.internal.workflow.StopReason;

/** Tells one attempt of an activity that its workflow no longer wants it. Thread-safe. */
public final class StopSignal {

    private volatile StopReason reason = StopReason.STOP_REASON_NONE;
    private volatile Runnable listener = () -> {};

    public StopReason reason() {
        return reason;
    }

    /** @param onChange must not block */
    public void listen(Runnable onChange) {
        listener = onChange;
    }

    void raise(StopReason raised) {
        synchronized (this) {
            if (raised.compareTo(reason) <= 0) {
                return;
            }
            reason = raised;
        }
        listener.run();
    }
}
