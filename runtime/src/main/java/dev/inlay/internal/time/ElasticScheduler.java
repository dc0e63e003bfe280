package dev.inlay.internal.time;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/**
 * Threads for tasks that may block, but are mostly shorter than the wake-up of a thread. Reactor's and the JDK's pools wake a thread for
 * each task. Here only one thread at a time is on its way to the queue, and calls the next one if it leaves tasks there. So on busy cores
 * one thread runs many tasks, and yet no task waits for one that blocks.
 *
 * <p>The queue has no limit, so its users need one. Tasks cannot be delayed, and disposing of a task does not interrupt it. Thread-safe.
 */
public final class ElasticScheduler implements Scheduler {

    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int maxThreads;
    private final ThreadFactory factory;

    /** Applies Reactor's hooks, such as that of context propagation. */
    private final Scheduler adapter = Schedulers.fromExecutor(this::execute);

    // Guarded by this.
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Set<Runner> runners = new HashSet<>();
    /** The last one is called first: its caches are warm, and the others can end. */
    private final Deque<Runner> idle = new ArrayDeque<>();

    /** The one that is on its way to the queue. Written under the lock. */
    private volatile @Nullable Runner called;

    private volatile boolean isDisposed;

    public ElasticScheduler(int maxThreads, ThreadFactory factory) {
        this.maxThreads = maxThreads;
        this.factory = factory;
    }

    @Override
    public Disposable schedule(Runnable task) {
        return adapter.schedule(task);
    }

    @Override
    public Worker createWorker() {
        return adapter.createWorker();
    }

    private void execute(Runnable task) {
        Thread next;
        synchronized (this) {
            if (isDisposed) {
                throw new RejectedExecutionException("the scheduler is disposed");
            }
            next = callRunner();
            tasks.add(task);
        }
        LockSupport.unpark(next);
    }

    /** Returns the thread to unpark, if any. Changes nothing if the system refuses a thread. */
    private @Nullable Thread callRunner() {
        if (called != null) {
            return null;
        }
        Runner waiting = idle.pollLast();
        if (waiting != null) {
            called = waiting;
            return waiting.thread;
        }
        if (runners.size() < maxThreads) {
            Runner created = new Runner();
            created.thread.start();
            runners.add(created);
            called = created;
        }
        return null;
    }

    /** Interrupts the tasks that run, and drops those that wait. */
    @Override
    public synchronized void dispose() {
        isDisposed = true;
        tasks.clear();
        runners.forEach(runner -> runner.thread.interrupt());
    }

    /** Rejects further tasks, and lets the threads end when they have run those that were accepted. */
    public synchronized void finish() {
        isDisposed = true;
        idle.forEach(runner -> LockSupport.unpark(runner.thread));
    }

    @Override
    public boolean isDisposed() {
        return isDisposed;
    }

    private final class Runner implements Runnable {

        private final Thread thread = factory.newThread(this);

        @Override
        public void run() {
            do {
                for (Runnable task = take(); task != null; task = take()) {
                    try {
                        task.run();
                    } catch (RuntimeException | Error e) {
                        Operators.onErrorDropped(e, Context.empty());
                    }
                }
            } while (awaitCall());
        }

        /** Null if the queue is empty; the runner is idle then. */
        private @Nullable Runnable take() {
            Runnable task;
            Thread next = null;
            synchronized (ElasticScheduler.this) {
                // An interrupt was meant for the previous task.
                Thread.interrupted();
                if (called == this) {
                    called = null;
                }
                task = tasks.poll();
                if (task == null) {
                    idle.addLast(this);
                } else if (!tasks.isEmpty()) {
                    try {
                        next = callRunner();
                    } catch (OutOfMemoryError ignored) {
                        // The system has no more threads, so the tasks wait for those that exist.
                    }
                }
            }
            LockSupport.unpark(next);
            return task;
        }

        /** False ends the thread. */
        private boolean awaitCall() {
            long start = System.nanoTime();
            for (long left = IDLE_NANOS; left > 0; left = IDLE_NANOS - (System.nanoTime() - start)) {
                if (called == this) {
                    return true;
                }
                if (isDisposed) {
                    break;
                }
                LockSupport.parkNanos(left);
                Thread.interrupted();
            }
            synchronized (ElasticScheduler.this) {
                if (called == this) {
                    return true;
                }
                idle.remove(this);
                runners.remove(this);
                return false;
            }
        }
    }
}
