package dev.inlay.internal.component;

import dev.inlay.internal.support.DetachedThreads;
import java.util.concurrent.ThreadFactory;

/** Begins the initialization of a deferred component once, when the runtime has started and somebody has asked for it. Thread-safe. */
final class FirstUse {

    private final Runnable initialization;

    /** Creating a component may block, and its threads must inherit nothing from the first caller. */
    private final ThreadFactory threads = DetachedThreads.factory("inlay-start");

    // Guarded by this.
    private boolean isAllowed;
    private boolean isUsed;
    private boolean hasBegun;

    FirstUse(Runnable initialization) {
        this.initialization = initialization;
    }

    /** The runtime has started. */
    synchronized void allow() {
        isAllowed = true;
        beginIfDue();
    }

    synchronized void use() {
        isUsed = true;
        beginIfDue();
    }

    synchronized boolean isUsed() {
        return isUsed;
    }

    private void beginIfDue() {
        if (isAllowed && isUsed && !hasBegun) {
            threads.newThread(initialization).start();
            hasBegun = true;
        }
    }
}
