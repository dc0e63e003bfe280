package dev.inlay.formats;

import dev.inlay.time.TimeSource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** A clock that always shows the same time, so that nothing in a fixture expires. Delays take real time. */
public final class StoppedClock implements Scheduler {

    private final Scheduler timers = Schedulers.parallel();
    private final Instant time;

    private StoppedClock(Instant time) {
        this.time = time;
    }

    public static TimeSource at(String time) {
        return TimeSource.of(new StoppedClock(Instant.parse(time)));
    }

    /** For an application, whose clock must run: a job is postponed for a moment while the writer seems to be running it. */
    public static TimeSource runningFrom(String time) {
        Clock running = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), Instant.parse(time)));
        return at(time).withClock(running::instant);
    }

    @Override
    public long now(TimeUnit unit) {
        // A time source measures durations in nanoseconds, and reads the date in other units.
        return unit == TimeUnit.NANOSECONDS
                ? TimeSource.system().nanoTime()
                : unit.convert(time.toEpochMilli(), TimeUnit.MILLISECONDS);
    }

    @Override
    public Disposable schedule(Runnable task) {
        return timers.schedule(task);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        return timers.schedule(task, delay, unit);
    }

    @Override
    public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
        return timers.schedulePeriodically(task, initialDelay, period, unit);
    }

    @Override
    public Worker createWorker() {
        return timers.createWorker();
    }
}
