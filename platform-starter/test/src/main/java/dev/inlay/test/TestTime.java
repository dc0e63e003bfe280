package dev.inlay.test;

import dev.inlay.time.TimeSource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import reactor.core.Exceptions;

/**
 * A test bean that controls the virtual time in which jobs, reminders, timers, expiries and retries run.
 *
 * <p>The bean is available with {@link InlayTest @InlayTest} or {@link AutoConfigureInlay @AutoConfigureInlay}. Virtual
 * time stands still until the test advances it. It advances by itself only while the test blocks for a call that waits,
 * for example for a retry.
 *
 * <p>{@code Instant.now()}, {@code @Scheduled} without {@code @Durable}, and components that are not in memory keep using real time. Application
 * code reads the virtual time from the {@link Clock} bean. This bean is thread-safe.
 */
public final class TestTime {

    private final VirtualScheduler scheduler;

    TestTime(VirtualScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** {@return the current virtual time} */
    public Instant now() {
        return scheduler.instant();
    }

    /** {@return a clock in UTC that follows the virtual time} */
    public Clock clock() {
        return TimeSource.of(scheduler).clock();
    }

    /**
     * Advances the virtual time, and runs everything that becomes due. Reminders, timers, jobs, expiries, deactivations
     * of actors and retries happen in their order, each at its own virtual time.
     *
     * <p>The method returns when that work has finished, including the calls and events that it has caused. Work that
     * waits for a later retry keeps waiting.
     *
     * @param duration the time that passes
     * @throws IllegalArgumentException if the duration is negative
     * @throws IllegalStateException if work does not finish within the {@linkplain #setTimeout real-time limit}. The
     *     message names that work
     */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("the time cannot go back by " + duration.negated() + " from " + now()
                    + " (cure: an earlier startTime in the annotation of the test)");
        }
        scheduler.advance(duration);
    }

    /**
     * Advances the virtual time to an instant, and runs everything that becomes due, as {@link #advance} does.
     *
     * @param time the new virtual time
     * @throws IllegalArgumentException if the instant is before the current virtual time
     * @throws IllegalStateException if work does not finish within the {@linkplain #setTimeout real-time limit}. The
     *     message names that work
     */
    public void advanceTo(Instant time) {
        advance(Duration.between(now(), time));
    }

    /**
     * Waits until the events, calls and jobs that are in progress or due now have finished, without advancing the
     * virtual time. Call it between publishing an event and asserting its effect.
     *
     * @throws IllegalStateException if work does not finish within the {@linkplain #setTimeout real-time limit}. The
     *     message names that work
     */
    public void awaitIdle() {
        advance(Duration.ZERO);
    }

    /**
     * Blocks until the virtual time has advanced by a duration. Call it instead of {@code Thread.sleep} in the stub of a
     * slow activity, so that the timeout of the activity can expire, or a cancellation can interrupt it.
     *
     * @param duration the virtual time to wait
     * @throws InterruptedException if the thread is interrupted
     */
    public void sleep(Duration duration) throws InterruptedException {
        try {
            scheduler.pause(duration).block();
        } catch (RuntimeException e) {
            if (Exceptions.unwrap(e) instanceof InterruptedException interrupt) {
                // Reactor has set the flag again.
                Thread.interrupted();
                throw interrupt;
            }
            throw e;
        }
    }

    /**
     * Sets how much real time the work of one virtual instant may take. The limit applies to this test and to the reset
     * after it. The default is 30 seconds, and there is no limit under a debugger.
     *
     * @param timeout the limit in real time
     * @throws IllegalArgumentException if the timeout is zero or negative
     */
    public void setTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive: " + timeout);
        }
        scheduler.setTimeout(timeout);
    }
}
