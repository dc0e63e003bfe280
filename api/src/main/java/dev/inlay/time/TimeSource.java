package dev.inlay.time;

import dev.inlay.internal.support.ControlledScheduler;
import dev.inlay.internal.support.DetachedScheduler;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The clock and scheduler of the runtime. No other class reads a clock or sleeps; a build rule checks this, so that
 * every timeout and retry can be tested in virtual time.
 *
 * <p>Thread-safe.
 */
public final class TimeSource {

    private static final TimeSource SYSTEM = new TimeSource(Schedulers.parallel(), true, null);

    private final Scheduler scheduler;
    private final boolean isSystem;
    private final @Nullable Supplier<Instant> currentTime;

    private TimeSource(Scheduler scheduler, boolean isSystem, @Nullable Supplier<Instant> currentTime) {
        this.scheduler = scheduler;
        this.isSystem = isSystem;
        this.currentTime = currentTime;
    }

    /** The system clock, with delays on Reactor's parallel scheduler. */
    public static TimeSource system() {
        return SYSTEM;
    }

    /** The clock of this scheduler. With Reactor's {@code VirtualTimeScheduler}, tests control the time. */
    public static TimeSource of(Scheduler scheduler) {
        return new TimeSource(scheduler, false, null);
    }

    /**
     * Returns a time source with the schedulers and the monotonic time of this one, and another current time.
     *
     * @param clock gives the result of {@link #now()}; must be thread-safe, and must not block
     * @return the new time source
     */
    public TimeSource withClock(Supplier<Instant> clock) {
        return new TimeSource(scheduler, isSystem, clock);
    }

    /** The current time, with at least millisecond precision. */
    public Instant now() {
        if (currentTime != null) {
            return currentTime.get();
        }
        if (isSystem) {
            return Instant.now();
        }
        if (scheduler instanceof ControlledScheduler controlled) {
            return controlled.instant();
        }
        long micros = scheduler.now(TimeUnit.MICROSECONDS);
        return Instant.ofEpochSecond(micros / 1_000_000, (micros % 1_000_000) * 1_000);
    }

    /** A monotonic time for measuring durations, in nanoseconds from an arbitrary origin. */
    public long nanoTime() {
        return isSystem ? System.nanoTime() : scheduler.now(TimeUnit.NANOSECONDS);
    }

    /** The scheduler for delays and timeouts. Its tasks must not block. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /**
     * The scheduler for tasks that serve other callers than the one who submits them, or none. It carries no thread-bound context to
     * them, even with automatic context propagation. Its tasks must not block, and cannot be periodic. A time source {@linkplain #of of
     * a scheduler} returns that one.
     */
    public Scheduler detachedScheduler() {
        return isSystem ? DetachedScheduler.INSTANCE : scheduler;
    }

    /**
     * Marks work that may leave the scheduler, such as a method of the application. A test that controls the time lets it finish
     * before the time moves.
     *
     * @param description for the message of a test that has waited too long, as {@code the job 'report'}
     */
    public <T> Mono<T> track(Supplier<String> description, Mono<T> work) {
        return scheduler instanceof ControlledScheduler controlled ? controlled.work(description, work) : work;
    }

    /** A delay that a caller waits for, as before a retry. A test that controls the time does not take it for running work. */
    public Mono<Long> pause(Duration delay) {
        return scheduler instanceof ControlledScheduler controlled
                ? controlled.pause(delay)
                : Mono.delay(delay, scheduler);
    }

    /** The time for what a test cannot hurry, such as the connection to a server: the system's if a test controls this one. */
    public TimeSource uncontrolled() {
        return scheduler instanceof ControlledScheduler ? SYSTEM : this;
    }

    /** The time elapsed since an earlier {@link #nanoTime()}. */
    public Duration since(long earlierNanos) {
        return Duration.ofNanos(nanoTime() - earlierNanos);
    }

    /** A {@link Clock} in UTC, for libraries that need one. */
    public Clock clock() {
        return new SourceClock(this, ZoneOffset.UTC);
    }

    private static final class SourceClock extends Clock {
        private final TimeSource source;
        private final ZoneId zone;

        SourceClock(TimeSource source, ZoneId zone) {
            this.source = source;
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId newZone) {
            return new SourceClock(source, newZone);
        }

        @Override
        public Instant instant() {
            return source.now();
        }
    }
}
