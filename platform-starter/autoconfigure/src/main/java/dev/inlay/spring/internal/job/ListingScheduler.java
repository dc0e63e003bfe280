package dev.inlay.spring.internal.job;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/** The scheduler of a {@link ListedSchedule}. It runs nothing, and its futures only report the time until the next execution. */
record ListingScheduler(Supplier<Duration> untilNext) implements TaskScheduler {

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
        return new NextExecution(untilNext);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
        return new NextExecution(untilNext);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
        return new NextExecution(untilNext);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
        return new NextExecution(untilNext);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant startTime, Duration delay) {
        return new NextExecution(untilNext);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        return new NextExecution(untilNext);
    }

    private static final class NextExecution extends CompletableFuture<Void> implements ScheduledFuture<Void> {

        private final Supplier<Duration> delay;

        NextExecution(Supplier<Duration> delay) {
            this.delay = delay;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(delay.get());
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
        }

        /** The schedule belongs to all instances. */
        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            return false;
        }
    }
}
