package dev.inlay.internal.job.trigger;

import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.internal.support.Durations;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** The one timer of a {@link TriggerLoop} for its next claim of due jobs. Belongs to the {@link LoopThread}, apart from {@link #ringsBy}. */
final class ClaimAlarm {

    /** Until each trigger that was declined here has been due again. */
    private static final Duration YIELD_TIME = TriggerRule.MAX_REDELIVERY_AFTER_DECLINE.multipliedBy(2);

    private static final long MIN_YIELD_MILLIS = 100;
    private static final long MAX_YIELD_MILLIS = 300;

    private final LoopThread thread;
    private final TimeSource time;
    private final Runnable claim;
    private final Disposable.Swap timer = Disposables.swap();
    private volatile Instant next = Instant.MAX;
    private Instant yieldsUntil = Instant.MIN;
    private boolean hasOtherReplicas;
    private boolean isRunning;
    private boolean isClaiming;

    /** @param claim must call {@link #claimEnded}; the alarm does not ring again before that */
    ClaimAlarm(LoopThread thread, TimeSource time, Runnable claim) {
        this.thread = thread;
        this.time = time;
        this.claim = claim;
    }

    /** Rings now. */
    void start() {
        isRunning = true;
        wakeNow();
    }

    void wakeNow() {
        wakeAt(time.now());
    }

    /** Never rings again. */
    void stop() {
        isRunning = false;
        timer.dispose();
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Whether a claim will begin after this call, and no later than at that time. Can be called on any thread. */
    boolean ringsBy(Instant at) {
        return !at.isBefore(next);
    }

    /** Rings at that time, unless it rings earlier anyway. */
    void wakeAt(Instant at) {
        if (ringsBy(at) || !isRunning) {
            return;
        }
        next = at;
        if (!isClaiming) {
            timer.update(thread.schedule(this::ring, Durations.nanosUntil(time.now(), at.plusMillis(yieldMillis()))));
        }
    }

    private void ring() {
        if (isRunning && !isClaiming) {
            isClaiming = true;
            next = Instant.MAX;
            claim.run();
        }
    }

    /**
     * Sets the timer again. Jobs that were stored during the claim may be due earlier.
     *
     * @param at {@link Instant#MAX} if nothing is due
     */
    void claimEnded(Instant at) {
        isClaiming = false;
        Instant earliest = next.isBefore(at) ? next : at;
        next = Instant.MAX;
        wakeAt(earliest);
    }

    void setHasOtherReplicas(boolean hasOthers) {
        hasOtherReplicas = hasOthers;
    }

    /** See {@link TriggerLoop.Connection#yieldToOtherReplicas}. */
    void yieldToOtherReplicas() {
        yieldsUntil = time.now().plus(YIELD_TIME);
    }

    /** With jitter, because each version may decline the jobs of the other one. */
    private long yieldMillis() {
        return hasOtherReplicas && time.now().isBefore(yieldsUntil)
                ? ThreadLocalRandom.current().nextLong(MIN_YIELD_MILLIS, MAX_YIELD_MILLIS)
                : 0;
    }
}
