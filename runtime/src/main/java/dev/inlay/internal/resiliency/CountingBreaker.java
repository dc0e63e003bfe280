package dev.inlay.internal.resiliency;

import dev.inlay.internal.resiliency.TripRule.Counts;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowSynchronizationStrategy;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowType;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A circuit breaker that opens by a rule over counts, as Dapr's does. Its state is kept in a Resilience4j {@link
 * CircuitBreaker}, so that health, metrics and actuator endpoints show and change it.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The Resilience4j circuit breaker alone holds the state. It stays open for its wait duration, permits {@code
 *       maxRequests} calls in half-open state and closes when all of them have succeeded. It never opens by itself,
 *       because its minimum number of calls is never reached. (Therefore its failure rate is always -1.)
 *   <li>This class holds the counts. They are reset with each change of state and, in closed state, after each
 *       interval. The result of a call is ignored if the counts were reset after its start.
 *   <li>The first failure in half-open state opens the circuit breaker again.
 *   <li>A cancelled call counts neither as success nor as failure, and its permission is released.
 * </ul>
 *
 * <p>The monitor protects the counts. A change of state from outside (the actuator) does not take it but only marks the
 * counts as outdated, so no lock is taken while Resilience4j holds one. The monitor is held only briefly, so event
 * loops are not blocked.
 */
final class CountingBreaker {

    private static final Logger LOG = LoggerFactory.getLogger(CountingBreaker.class);
    private static final int METRICS_WINDOW_SECONDS = 60;
    private static final Duration NEVER_SLOW = Duration.ofDays(36_500);
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(1);

    private final CircuitBreaker breaker;
    private final BreakerSettings settings;
    private final TimeSource time;
    /** Incremented with every change of state. */
    private final AtomicLong epoch = new AtomicLong();

    private volatile long openedAt;

    private Counts counts = Counts.ZERO;
    private long countsEpoch;
    /** Incremented when the counts are reset for any reason. */
    private long period;

    private long periodStart;

    CountingBreaker(CircuitBreaker breaker, BreakerSettings settings, TimeSource time) {
        this.breaker = breaker;
        this.settings = settings;
        this.time = time;
        this.periodStart = time.nanoTime();
        breaker.getEventPublisher().onStateTransition(event -> {
            epoch.incrementAndGet();
            openedAt = time.nanoTime();
            LOG.info(
                    "Circuit breaker \"{}\" changed state from {} to {}",
                    breaker.getName(),
                    stateName(event.getStateTransition().getFromState()),
                    stateName(event.getStateTransition().getToState()));
        });
    }

    /** The configuration of the Resilience4j circuit breaker. */
    static CircuitBreakerConfig config(BreakerSettings settings, TimeSource time) {
        Duration wait = settings.timeout().compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : settings.timeout();
        return CircuitBreakerConfig.custom()
                .slidingWindow(
                        METRICS_WINDOW_SECONDS,
                        Integer.MAX_VALUE,
                        SlidingWindowType.TIME_BASED,
                        SlidingWindowSynchronizationStrategy.LOCK_FREE)
                .failureRateThreshold(Float.MIN_NORMAL)
                .slowCallDurationThreshold(NEVER_SLOW)
                .waitDurationInOpenState(wait)
                .permittedNumberOfCallsInHalfOpenState(settings.maxRequests())
                .clock(time.clock())
                .currentTimestampFunction(clock -> time.nanoTime(), TimeUnit.NANOSECONDS)
                .build();
    }

    /** The state that the next operation will find, by Dapr's names. */
    String status() {
        State state = breaker.getState();
        // Resilience4j changes from open to half-open with the next operation only.
        boolean hasWaited = time.nanoTime() - openedAt > settings.timeout().toNanos();
        return state == State.OPEN && hasWaited ? status(State.HALF_OPEN) : status(state);
    }

    static String status(State state) {
        return switch (state) {
            case CLOSED -> "closed";
            case HALF_OPEN -> "half-open";
            case OPEN, FORCED_OPEN -> "open";
            default -> "unknown";
        };
    }

    String name() {
        return breaker.getName();
    }

    /**
     * Requests permission for a call; null if it is rejected. Otherwise exactly one method of the returned object must
     * be called when the call ends.
     */
    synchronized @Nullable Call tryAcquire() {
        resetCountsIfDue();
        if (!breaker.tryAcquirePermission()) {
            return null;
        }
        // The request may have changed the state from open to half-open.
        resetCountsIfDue();
        counts = counts.plusRequest();
        return new Call(this, period, countsEpoch, time.nanoTime());
    }

    synchronized Counts counts() {
        resetCountsIfDue();
        return counts;
    }

    private synchronized void succeeded(Call call) {
        resetCountsIfDue();
        if (call.epoch != countsEpoch) {
            return;
        }
        if (call.period == period) {
            counts = counts.plusSuccess();
        }
        breaker.onSuccess(time.nanoTime() - call.start, TimeUnit.NANOSECONDS);
        resetCountsIfDue();
    }

    private synchronized void failed(Call call, Throwable failure) {
        resetCountsIfDue();
        if (call.epoch != countsEpoch) {
            return;
        }
        if (call.period == period) {
            counts = counts.plusFailure();
        }
        breaker.onError(time.nanoTime() - call.start, TimeUnit.NANOSECONDS, failure);
        State state = breaker.getState();
        if (state == State.HALF_OPEN
                || (state == State.CLOSED && settings.trip().isTripped(counts))) {
            breaker.transitionToOpenState();
        }
        resetCountsIfDue();
    }

    private synchronized void cancelled(Call call) {
        resetCountsIfDue();
        if (call.epoch != countsEpoch) {
            return;
        }
        if (call.period == period) {
            counts = counts.minusRequest();
        }
        breaker.releasePermission();
    }

    private void resetCountsIfDue() {
        long now = time.nanoTime();
        long currentEpoch = epoch.get();
        boolean intervalOver = !settings.interval().isZero()
                && breaker.getState() == State.CLOSED
                && now - periodStart >= settings.interval().toNanos();
        if (currentEpoch != countsEpoch || intervalOver) {
            countsEpoch = currentEpoch;
            counts = Counts.ZERO;
            period++;
            periodStart = now;
        }
    }

    private static String stateName(State state) {
        return switch (state) {
            case HALF_OPEN -> "half-open";
            case FORCED_OPEN -> "forced-open";
            case METRICS_ONLY -> "metrics-only";
            case CLOSED -> "closed";
            case OPEN -> "open";
            case DISABLED -> "disabled";
        };
    }

    /** A permitted call. Only the first reported result counts. */
    static final class Call {
        private final CountingBreaker breaker;
        private final long period;
        private final long epoch;
        private final long start;
        private final AtomicBoolean ended = new AtomicBoolean();

        private Call(CountingBreaker breaker, long period, long epoch, long start) {
            this.breaker = breaker;
            this.period = period;
            this.epoch = epoch;
            this.start = start;
        }

        void succeeded() {
            if (ended.compareAndSet(false, true)) {
                breaker.succeeded(this);
            }
        }

        void failed(Throwable failure) {
            if (ended.compareAndSet(false, true)) {
                breaker.failed(this, failure);
            }
        }

        void cancelled() {
            if (ended.compareAndSet(false, true)) {
                breaker.cancelled(this);
            }
        }
    }
}
