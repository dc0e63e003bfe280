package dev.inlay.component.redis.internal;

import io.lettuce.core.resource.ThreadFactoryProvider;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.scheduler.NonBlocking;
import reactor.core.scheduler.Schedulers;

/**
 * Marks Lettuce's event loops as non-blocking, so that Reactor rejects {@code block()} on them and BlockHound checks
 * them.
 */
final class RedisThreads {

    private static final AtomicBoolean APPLICATION_THREADS_MARKED = new AtomicBoolean();

    private RedisThreads() {}

    /** The threads of new client resources. */
    static ThreadFactoryProvider own() {
        return pool -> {
            AtomicInteger number = new AtomicInteger();
            ThreadFactory factory = task -> new EventLoopThread(task, pool + "-" + number.incrementAndGet());
            return factory;
        };
    }

    /**
     * Marks the event loops of the application's client resources. They have Netty's common thread class, so they are
     * recognised by their names.
     */
    static void markApplicationThreads() {
        if (APPLICATION_THREADS_MARKED.compareAndSet(false, true)) {
            Schedulers.registerNonBlockingThreadPredicate(thread ->
                    thread.getName().startsWith("lettuce-") && thread.getName().contains("EventLoop"));
        }
    }

    private static final class EventLoopThread extends FastThreadLocalThread implements NonBlocking {

        EventLoopThread(Runnable task, String name) {
            super(task, name);
            setDaemon(true);
        }
    }
}
