package dev.inlay.internal.cluster;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/** Virtual time for several processes, each of which can be suspended or killed. Everything runs on the caller's thread. */
final class SimulatedClock {

    private record Task(long at, long sequence, Runnable work) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::sequence));
    private long now;
    private long sequence;

    long nanos() {
        return now;
    }

    void after(Duration delay, Runnable work) {
        at(now + delay.toNanos(), work);
    }

    private void at(long time, Runnable work) {
        tasks.add(new Task(time, sequence++, work));
    }

    void advance(Duration duration) {
        long end = now + duration.toNanos();
        while (!tasks.isEmpty() && tasks.peek().at() <= end) {
            Task task = tasks.remove();
            now = task.at();
            task.work().run();
        }
        now = end;
    }

    /** The scheduler of one process, whose clock has an origin of its own. */
    final class Process implements Scheduler {

        private final long origin;
        private long suspendedUntil;
        private boolean isKilled;

        Process(long origin) {
            this.origin = origin;
        }

        void suspend(Duration duration) {
            suspendedUntil = Math.max(suspendedUntil, now + duration.toNanos());
        }

        void kill() {
            isKilled = true;
        }

        boolean isKilled() {
            return isKilled;
        }

        boolean isRunning() {
            return !isKilled && now >= suspendedUntil;
        }

        @Override
        public long now(TimeUnit unit) {
            return unit.convert(origin + now, TimeUnit.NANOSECONDS);
        }

        @Override
        public Disposable schedule(Runnable task) {
            return schedule(task, 0, TimeUnit.NANOSECONDS);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            Disposable handle = Disposables.single();
            at(now + unit.toNanos(delay), () -> run(task, handle));
            return handle;
        }

        private void run(Runnable task, Disposable handle) {
            if (isKilled || handle.isDisposed()) {
                return;
            }
            if (isRunning()) {
                task.run();
            } else {
                at(suspendedUntil, () -> run(task, handle));
            }
        }

        @Override
        public Worker createWorker() {
            return new Worker() {
                @Override
                public Disposable schedule(Runnable task) {
                    return Process.this.schedule(task);
                }

                @Override
                public void dispose() {}
            };
        }
    }
}
