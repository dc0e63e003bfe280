package dev.inlay.test;

import dev.inlay.internal.support.ControlledScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The scheduler of the runtime in a test. Unlike Reactor's {@code VirtualTimeScheduler}, it has a thread of its own, and moves the
 * time only when the work on other threads has finished. Thread-safe.
 */
final class VirtualScheduler implements ControlledScheduler {

    static {
        Schedulers.onScheduleHook(
                VirtualScheduler.class.getName(),
                task -> CURRENT.get() instanceof VirtualScheduler current ? current.activity.propagateTo(task) : task);
    }

    private final Timeline timeline;
    private final RunningWork activity = new RunningWork(this, this::wake);
    private final TimeDriver driver;
    private volatile boolean isEndingTest;

    VirtualScheduler(Instant start) {
        this.timeline = new Timeline(start);
        this.driver = new TimeDriver(timeline, activity, TimeDriver.MAX_STEPS);
    }

    private void wake() {
        driver.wake();
    }

    @Override
    public Instant instant() {
        return timeline.instant();
    }

    /** As with Reactor's schedulers, only nanoseconds are monotonic. */
    @Override
    public long now(TimeUnit unit) {
        return unit == TimeUnit.NANOSECONDS
                ? timeline.elapsed()
                : unit.convert(instant().toEpochMilli(), TimeUnit.MILLISECONDS);
    }

    @Override
    public <T> Mono<T> work(Supplier<String> description, Mono<T> work) {
        return activity.track(RunningWork.Kind.WORK, description, work);
    }

    @Override
    public <T> Mono<T> waitFor(Mono<T> result) {
        return activity.track(RunningWork.Kind.WAIT, () -> "", result);
    }

    @Override
    public Mono<Long> pause(Duration delay) {
        return activity.track(
                RunningWork.Kind.PAUSE,
                () -> "",
                Mono.defer(() -> isEndingTest ? Mono.error(testEnded()) : Mono.delay(delay, this)));
    }

    /** For work that nobody waits for, and that begins on this scheduler. */
    <T> Mono<T> unattended(Mono<T> work) {
        return activity.unattended(work).subscribeOn(this);
    }

    void advance(Duration duration) {
        driver.advance(duration);
    }

    void setTimeout(Duration timeout) {
        driver.setTimeout(timeout);
    }

    void setInstant(Instant time) {
        timeline.setInstant(time);
    }

    /** Called on the thread of a test. */
    void beginTest() {
        isEndingTest = false;
        driver.beginTest();
    }

    /** Lets running work finish, and fails what waits for a retry, from now until the next test. */
    void endTest() {
        isEndingTest = true;
        activity.abortPauses(testEnded());
    }

    boolean isEndingTest() {
        return isEndingTest;
    }

    /** Fails the calls that are left when all is idle: they wait for each other. */
    void abortAll() {
        activity.abortAll(testEnded());
    }

    private static CancellationException testEnded() {
        return new CancellationException("the test has ended");
    }

    @Override
    public Disposable schedule(Runnable task) {
        return schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        if (isDisposed()) {
            throw Exceptions.failWithRejected();
        }
        Disposable added = timeline.add(task, unit.toNanos(delay));
        wake();
        return added;
    }

    @Override
    public Disposable schedulePeriodically(Runnable task, long delay, long period, TimeUnit unit) {
        return new Periodic(task, unit.toNanos(period), () -> false).after(unit.toNanos(delay));
    }

    @Override
    public Worker createWorker() {
        return new VirtualWorker();
    }

    @Override
    public void dispose() {
        driver.close();
    }

    @Override
    public boolean isDisposed() {
        return driver.isClosed();
    }

    private final class Periodic {

        private final Runnable task;
        private final long periodNanos;
        private final BooleanSupplier hasEnded;
        private final Disposable.Swap next = Disposables.swap();

        Periodic(Runnable task, long periodNanos, BooleanSupplier hasEnded) {
            this.task = task;
            this.periodNanos = periodNanos;
            this.hasEnded = hasEnded;
        }

        Disposable after(long nanos) {
            next.replace(schedule(this::run, nanos, TimeUnit.NANOSECONDS));
            return next;
        }

        private void run() {
            if (!next.isDisposed() && !hasEnded.getAsBoolean()) {
                task.run();
                after(periodNanos);
            }
        }
    }

    /** The one thread of the scheduler keeps the tasks in order. */
    private final class VirtualWorker implements Worker {

        private volatile boolean isDisposed;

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
            return VirtualScheduler.this.schedule(unlessDisposed, delay, unit);
        }

        @Override
        public Disposable schedulePeriodically(Runnable task, long delay, long period, TimeUnit unit) {
            return new Periodic(task, unit.toNanos(period), this::isDisposed).after(unit.toNanos(delay));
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
}
