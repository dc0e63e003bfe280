package dev.inlay.actor;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.time.Instant;

/**
 * The times at which a reminder or a timer of an actor is due. Create it with {@link #after}, {@link #at} or
 * {@link #every}, and pass it to the {@link ActorContext}. Jobs use {@link dev.inlay.job.JobOptions} instead.
 *
 * @param dueTime the time of the first call: a delay such as {@code 30m}, or a point in time in the format of RFC 3339;
 *     empty if it is not set
 * @param period the interval between two calls, such as {@code 10s}, or {@code R5/PT10S} for five calls; empty for a
 *     single call
 * @param ttl the expiry: a duration from the first call, or a point in time; empty for no expiry
 */
public record Schedule(String dueTime, String period, String ttl) {

    /**
     * Returns a schedule that is due once, after a delay.
     *
     * @param delay the time from the creation of the reminder or timer until it is due
     * @return the new schedule
     */
    public static Schedule after(Duration delay) {
        return new Schedule(Durations.format(delay), "", "");
    }

    /**
     * Returns a schedule that is due once, at a point in time.
     *
     * @param time the time at which the schedule is due
     * @return the new schedule
     */
    public static Schedule at(Instant time) {
        return new Schedule(time.toString(), "", "");
    }

    /**
     * Returns a schedule that is due repeatedly, for the first time after one period.
     *
     * @param period the interval between two calls
     * @return the new schedule
     */
    public static Schedule every(Duration period) {
        return new Schedule(Durations.format(period), Durations.format(period), "");
    }

    /**
     * Returns a copy of this schedule that is first due after a delay.
     *
     * @param delay the time from the creation of the reminder or timer until it is first due
     * @return the new schedule
     */
    public Schedule startingAfter(Duration delay) {
        return new Schedule(Durations.format(delay), period, ttl);
    }

    /**
     * Returns a copy of this schedule that is first due at a point in time.
     *
     * @param time the time of the first call
     * @return the new schedule
     */
    public Schedule startingAt(Instant time) {
        return new Schedule(time.toString(), period, ttl);
    }

    /**
     * Returns a copy of this schedule that expires at a point in time.
     *
     * @param time the time after which there are no more calls
     * @return the new schedule
     */
    public Schedule endingAt(Instant time) {
        return new Schedule(dueTime, period, time.toString());
    }

    /** {@return whether this schedule has neither a due time nor a period} */
    public boolean isEmpty() {
        return dueTime.isEmpty() && period.isEmpty();
    }
}
