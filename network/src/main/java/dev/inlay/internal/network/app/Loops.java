package dev.inlay.internal.network.app;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Gives work to the event loop of a connection. */
public final class Loops {

    private static final ThreadLocal<EventLoop> CURRENT = new ThreadLocal<>();

    private Loops() {}

    /** Makes {@link #current} know the event loops of a runtime. No caller may have started their threads. */
    public static void adopt(EventLoopGroup loops) {
        loops.forEach(loop -> loop.execute(() -> CURRENT.set((EventLoop) loop)));
    }

    /** The event loop of a runtime that runs on this thread, or null. Its tasks have no thread-local values of a caller. */
    public static @Nullable EventLoop current() {
        return CURRENT.get();
    }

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
