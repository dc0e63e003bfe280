package dev.inlay.internal.support;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.scheduler.Schedulers;

/**
 * Threads without the {@link InheritableThreadLocal} values of a caller. A pool creates a thread for the first task that needs it, so
 * the thread would keep the identity of that task's submitter for all later tasks.
 */
public final class DetachedThreads {

    private DetachedThreads() {}

    /** Creates a daemon thread that inherits nothing but the context class loader. */
    public static Thread create(Runnable work, String name) {
        return daemons(task -> new Thread(null, task, name, 0, false)).newThread(work);
    }

    /** Creates such threads, with a number after the name, and with the context class loader of this caller. */
    public static ThreadFactory factory(String name) {
        AtomicInteger number = new AtomicInteger();
        return daemons(work -> new Thread(null, work, name + "-" + number.incrementAndGet(), 0, false));
    }

    /** Makes threads that inherit nothing daemons with the context class loader of this caller, whoever submits the first task. */
    public static ThreadFactory daemons(ThreadFactory threads) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return work -> {
            Thread thread = threads.newThread(work);
            thread.setDaemon(true);
            // Such a thread has the system class loader, which knows no class of an executable jar.
            thread.setContextClassLoader(loader);
            return thread;
        };
    }

    /** Starts the threads of event loops, whose factory is not ours, before a caller does. They live as long as the group. */
    public static void prestart(Iterable<? extends Executor> loops) {
        loops.forEach(loop -> loop.execute(() -> {}));
    }

    /** The same for {@link Schedulers#parallel()}, which uses its threads in turn. */
    public static void prestartParallel() {
        for (int i = 0; i < Schedulers.DEFAULT_POOL_SIZE; i++) {
            Schedulers.parallel().schedule(() -> {});
        }
    }
}
