package dev.inlay.internal.network.invoke;

import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** A real-time scheduler that skips delays of one second or more. */
final class DelaySkippingScheduler implements Scheduler {

    private static final long LONG_MILLIS = 1000;

    private final Scheduler real = Schedulers.parallel();

    @Override
    public Disposable schedule(Runnable task) {
        return real.schedule(task);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        return unit.toMillis(delay) < LONG_MILLIS ? real.schedule(task, delay, unit) : real.schedule(task);
    }

    @Override
    public Worker createWorker() {
        return real.createWorker();
    }
}
