package dev.inlay.spring.internal;

import dev.inlay.internal.support.DetachedThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.IntFunction;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Chooses between virtual threads and a pool, for code of the application that may block. */
public final class VirtualThreads {

    /**
     * Calls that wait for other calls keep their threads, so a small pool could be full of those that wait for one that has no
     * thread.
     */
    private static final int MAX_POOL_SIZE = 1000;

    private VirtualThreads() {}

    public static boolean areEnabled(Environment environment) {
        return environment.getProperty("spring.threads.virtual.enabled", Boolean.class, false);
    }

    /** @param pool gets its maximum size; only used if the application has no virtual threads */
    public static Scheduler orPool(String name, Environment environment, IntFunction<Scheduler> pool) {
        return areEnabled(environment) ? Schedulers.fromExecutor(executor(name)) : pool.apply(MAX_POOL_SIZE);
    }

    /** Starts a virtual thread for each task. Like {@link DetachedThreads} and unlike Spring's, it inherits no thread-local value. */
    public static Executor executor(String name) {
        ThreadFactory threads = DetachedThreads.daemons(Thread.ofVirtual()
                .name(name + "-", 0)
                .inheritInheritableThreadLocals(false)
                .factory());
        return task -> threads.newThread(task).start();
    }
}
