package dev.inlay.internal.actor;

import java.util.concurrent.atomic.AtomicInteger;

/** A share of a limit that a call holds together with its turn, which can outlast it. Thread-safe. */
final class RefCountedPermit {

    private final AtomicInteger holders = new AtomicInteger(1);
    private final Runnable onEnd;

    /** @param onEnd runs when the last holder has released the permit */
    RefCountedPermit(Runnable onEnd) {
        this.onEnd = onEnd;
    }

    /** Adds a holder. False if the permit has ended. */
    boolean retain() {
        return holders.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Removes a holder. */
    void release() {
        if (holders.decrementAndGet() == 0) {
            onEnd.run();
        }
    }
}
