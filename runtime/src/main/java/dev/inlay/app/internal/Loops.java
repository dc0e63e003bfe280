package dev.inlay.app.internal;

import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.RejectedExecutionException;

/** Gives work to the event loop of a connection. */
public final class Loops {

    private Loops() {}

    /** Queues a task. Returns false if the loop has shut down, which has closed its connections. */
    public static boolean execute(EventExecutor loop, Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException shutDown) {
            return false;
        }
    }
}
