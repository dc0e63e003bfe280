package dev.inlay.internal.actor;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An actor type that this application hosts.
 *
 * @param name its name
 * @param idleTimeout after how long without a call an actor is deactivated
 * @param drainTimeout how long calls in progress may take when actors move to another instance, before they are cancelled
 * @param maxCallDepth how often an actor can be called from within its own call; 0 if it cannot
 * @param callTimeout how long a call may take; null for no limit, which zero becomes
 */
public record ActorType(
        String name,
        Duration idleTimeout,
        Duration drainTimeout,
        int maxCallDepth,
        @Nullable Duration callTimeout) {

    /** Dapr's default. */
    public static final Duration DEFAULT_IDLE_TIMEOUT = Duration.ofMinutes(60);

    /** Dapr's default. */
    public static final Duration DEFAULT_DRAIN_TIMEOUT = Duration.ofSeconds(2);

    public ActorType {
        if (callTimeout != null && callTimeout.isNegative()) {
            throw new IllegalArgumentException("the call timeout of actor type '" + name + "' is "
                    + Durations.format(callTimeout) + " (expected: a positive duration, or 0 for no limit)");
        }
        if (callTimeout != null && callTimeout.isZero()) {
            callTimeout = null;
        }
    }

    /** A type without a call timeout. */
    public ActorType(String name, Duration idleTimeout, Duration drainTimeout, int maxCallDepth) {
        this(name, idleTimeout, drainTimeout, maxCallDepth, null);
    }

    ActorType withDrainTimeout(Duration timeout) {
        return new ActorType(name, idleTimeout, timeout, maxCallDepth, callTimeout);
    }

    /** A type with Dapr's default settings. */
    public static ActorType of(String name) {
        return new ActorType(name, DEFAULT_IDLE_TIMEOUT, DEFAULT_DRAIN_TIMEOUT, 0);
    }
}
