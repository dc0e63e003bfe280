package dev.inlay.internal.schedule;

import java.time.Duration;
import java.time.Instant;

/**
 * Limits how many triggers start while an application cannot be reached, so that a backlog of any size causes little load. Any response
 * of the application ends the limit. Pure; not thread-safe.
 */
public final class Throttle {

    public static final int STARTS_PER_SECOND = 100;

    private static final Duration WINDOW = Duration.ofSeconds(1);

    /** Without further outcomes, the triggers that have started are running. */
    private static final Duration MEMORY = Duration.ofSeconds(5);

    private Instant limitedUntil = Instant.MIN;
    private Instant windowStart = Instant.EPOCH;
    private int starts;

    /** A trigger has started. */
    public void started(Instant now) {
        if (!isInWindow(now)) {
            windowStart = now;
            starts = 0;
        }
        starts++;
    }

    /** A trigger has ended. */
    public void ended(TriggerOutcome outcome, Instant now) {
        limitedUntil = outcome.kind() == TriggerOutcome.Kind.UNDELIVERED ? now.plus(MEMORY) : Instant.MIN;
    }

    /** Whether a trigger may start now. */
    public boolean allows(Instant now) {
        return starts < STARTS_PER_SECOND || !now.isBefore(limitedUntil) || !isInWindow(now);
    }

    /** When triggers may start again, if they may not now. */
    public Instant resumesAt() {
        return windowStart.plus(WINDOW);
    }

    /** The clock may have been set back. */
    private boolean isInWindow(Instant now) {
        return !now.isBefore(windowStart) && now.isBefore(resumesAt());
    }
}
