package dev.inlay.workflow;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Settings for some calls of activities, which override those of {@link Activity @Activity}. Pass them to
 * {@link WorkflowContext#withOptions}.
 *
 * <p>Start from {@link #defaults}. The options are immutable, so each method that changes an option returns a copy.
 */
public final class ActivityOptions {

    private static final ActivityOptions DEFAULTS = new ActivityOptions(null, null, null, null, null);

    private final @Nullable Integer attempts;
    private final @Nullable Duration backoff;
    private final @Nullable Duration maxBackoff;
    private final @Nullable Duration timeout;
    private final @Nullable Duration heartbeatTimeout;

    private ActivityOptions(
            @Nullable Integer attempts,
            @Nullable Duration backoff,
            @Nullable Duration maxBackoff,
            @Nullable Duration timeout,
            @Nullable Duration heartbeatTimeout) {
        this.attempts = attempts;
        this.backoff = backoff;
        this.maxBackoff = maxBackoff;
        this.timeout = timeout;
        this.heartbeatTimeout = heartbeatTimeout;
    }

    /** {@return options that override nothing} */
    public static ActivityOptions defaults() {
        return DEFAULTS;
    }

    /**
     * Returns a copy of these options that overrides {@link Activity#attempts}.
     *
     * @param count the number of attempts, or {@link Activity#UNLIMITED}
     * @return the new options
     * @throws IllegalArgumentException if the number is less than 1
     */
    public ActivityOptions attempts(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("attempts is " + count + " (expected: at least 1)");
        }
        return new ActivityOptions(count, backoff, maxBackoff, timeout, heartbeatTimeout);
    }

    /**
     * Returns a copy of these options that overrides {@link Activity#backoff} and {@link Activity#maxBackoff}.
     *
     * @param first the delay before the second attempt
     * @param longest the upper limit for the later delays
     * @return the new options
     * @throws IllegalArgumentException if the first delay is less than a millisecond, or above the limit
     */
    public ActivityOptions backoff(Duration first, Duration longest) {
        if (first.compareTo(longest) > 0) {
            throw new IllegalArgumentException(
                    "maxBackoff is " + longest + " (expected: at least the back-off " + first + ")");
        }
        return new ActivityOptions(
                attempts, checked("backoff", first), checked("maxBackoff", longest), timeout, heartbeatTimeout);
    }

    /**
     * Returns a copy of these options that overrides {@link Activity#timeout}.
     *
     * @param limit the maximum duration of one attempt
     * @return the new options
     * @throws IllegalArgumentException if the limit is less than a millisecond
     */
    public ActivityOptions timeout(Duration limit) {
        return new ActivityOptions(attempts, backoff, maxBackoff, checked("timeout", limit), heartbeatTimeout);
    }

    /**
     * Returns a copy of these options that overrides {@link Activity#heartbeatTimeout}.
     *
     * @param limit the maximum time between two heartbeats
     * @return the new options
     * @throws IllegalArgumentException if the limit is less than a millisecond
     */
    public ActivityOptions heartbeatTimeout(Duration limit) {
        return new ActivityOptions(attempts, backoff, maxBackoff, timeout, checked("heartbeatTimeout", limit));
    }

    static Duration checked(String name, Duration value) {
        if (value.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException(name + " is " + value + " (expected: at least 1ms)");
        }
        return Durations.boundedTtl(value);
    }

    /** {@return the number of attempts, or {@code null} for the setting of the method} */
    public @Nullable Integer attempts() {
        return attempts;
    }

    /** {@return the first delay between attempts, or {@code null} for the setting of the method} */
    public @Nullable Duration backoff() {
        return backoff;
    }

    /** {@return the longest delay between attempts, or {@code null} for the setting of the method} */
    public @Nullable Duration maxBackoff() {
        return maxBackoff;
    }

    /** {@return the timeout of an attempt, or {@code null} for the setting of the method} */
    public @Nullable Duration timeout() {
        return timeout;
    }

    /** {@return the timeout between heartbeats, or {@code null} for the setting of the method} */
    public @Nullable Duration heartbeatTimeout() {
        return heartbeatTimeout;
    }
}
