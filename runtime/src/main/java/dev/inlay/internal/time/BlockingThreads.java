package dev.inlay.internal.time;

import dev.inlay.internal.support.DetachedThreads;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Threads for work that blocks, as that with a database. */
public final class BlockingThreads {

    private static final int IDLE_SECONDS = 60;

    private BlockingThreads() {}

    /**
     * Creates threads when they are needed. {@link Scheduler#dispose()} lets them finish what they have accepted, unlike that of
     * Reactor's schedulers. Their {@code disposeGracefully()} keeps a thread for ten seconds, for which the process waits.
     *
     * @param count the maximum
     */
    public static Scheduler create(int count, String name) {
        var executor = new ScheduledThreadPoolExecutor(count, DetachedThreads.factory(name)) {
            /** Reactor's way to dispose of an executor. */
            @Override
            public List<Runnable> shutdownNow() {
                shutdown();
                return List.of();
            }
        };
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        return Schedulers.fromExecutorService(executor, name);
    }
}
