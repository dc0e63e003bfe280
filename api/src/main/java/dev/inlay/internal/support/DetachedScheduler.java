package dev.inlay.internal.support;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import reactor.core.Disposable;
import reactor.core.Exceptions;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.NonBlocking;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/**
 * Runs tasks without any thread-bound context of whoever submits them. Reactor's schedulers cannot: their threads inherit values, and
 * {@link Schedulers#onScheduleHook}, which automatic context propagation uses, copies values into each task.
 *
 * <p>Tasks must not block, and cannot be periodic. Thread-safe.
 */
public final class DetachedScheduler implements Scheduler {

    public static final Scheduler INSTANCE =
            new DetachedScheduler(IntStream.rangeClosed(1, Schedulers.DEFAULT_POOL_SIZE)
                    .mapToObj(number -> executor(sharedThreads("inlay-detached-" + number)))
                    .toArray(ScheduledThreadPoolExecutor[]::new));

    private static final long IDLE_SECONDS = 10;

    /** Each has one thread, which keeps the tasks of a worker in order. */
    private final ScheduledThreadPoolExecutor[] executors;

    private final AtomicInteger turn = new AtomicInteger();

    private DetachedScheduler(ScheduledThreadPoolExecutor... executors) {
        this.executors = executors;
    }

    /**
     * A scheduler with a thread of its own, for tasks that must not wait for others. The thread ends when there are no tasks.
     *
     * @param shared is returned if it belongs to a custom time source
     */
    public static Scheduler exclusive(Scheduler shared, String name) {
        if (!shared.equals(INSTANCE)) {
            return shared;
        }
        // No DetachedThread, because Handoff lets the code of callers continue on those.
        ScheduledThreadPoolExecutor executor = executor(work -> DetachedThreads.create(work, name));
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        return new DetachedScheduler(executor);
    }

    public static ThreadFactory sharedThreads(String name) {
        return DetachedThreads.daemons(work -> new DetachedThread(work, name));
    }

    private static ScheduledThreadPoolExecutor executor(ThreadFactory threads) {
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, threads);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    public static boolean isCurrentThread() {
        return Thread.currentThread() instanceof DetachedThread;
    }

    @Override
    public Disposable schedule(Runnable task) {
        return schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        return submit(next(), task, delay, unit);
    }

    @Override
    public Worker createWorker() {
        return new OrderedWorker(next());
    }

    private ScheduledThreadPoolExecutor next() {
        return executors[Math.floorMod(turn.getAndIncrement(), executors.length)];
    }

    private static Disposable submit(ScheduledThreadPoolExecutor executor, Runnable task, long delay, TimeUnit unit) {
        return new Task(executor.schedule(() -> run(task), delay, unit));
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            // The future would hide it.
            Operators.onErrorDropped(e, Context.empty());
        }
    }

    private record Task(Future<?> future) implements Disposable {

        @Override
        public void dispose() {
            future.cancel(false);
        }

        @Override
        public boolean isDisposed() {
            return future.isDone();
        }
    }

    private static final class OrderedWorker implements Worker {

        private final ScheduledThreadPoolExecutor executor;
        private volatile boolean isDisposed;

        OrderedWorker(ScheduledThreadPoolExecutor executor) {
            this.executor = executor;
        }

        @Override
        public Disposable schedule(Runnable task) {
            return schedule(task, 0, TimeUnit.NANOSECONDS);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            if (isDisposed) {
                throw Exceptions.failWithRejected();
            }
            Runnable unlessDisposed = () -> {
                if (!isDisposed) {
                    task.run();
                }
            };
            return submit(executor, unlessDisposed, delay, unit);
        }

        @Override
        public void dispose() {
            isDisposed = true;
        }

        @Override
        public boolean isDisposed() {
            return isDisposed;
        }
    }

    private static final class DetachedThread extends Thread implements NonBlocking {

        DetachedThread(Runnable work, String name) {
            super(null, work, name, 0, false);
        }
    }
}
