package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of an {@link Actor @Actor} that is called when a timer is due. A timer is kept in memory, and ends
 * when the actor is deactivated. For a schedule that must survive a restart, use a {@link Reminder @Reminder}.
 *
 * <p>If the annotation has a {@link #dueTime} or a {@link #period}, the timer is created with each activation.
 * Otherwise, the actor creates the timer with {@code createTimer} of its {@link ActorContext}. The method may have one
 * parameter for the data of the timer.
 *
 * <p>Each call of the method counts as activity, so a timer whose period is shorter than the {@link Actor#idleTimeout}
 * keeps the actor active.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Timer {

    /**
     * The name of the timer, by which the {@link ActorContext} creates and deletes it.
     *
     * @return the name, or an empty string for the name of the method
     */
    String name() default "";

    /**
     * The time of the first call.
     *
     * @return a delay such as {@code 10s} or {@code PT10S}, or a point in time in the format of RFC 3339
     */
    String dueTime() default "";

    /**
     * The interval between two calls.
     *
     * @return a duration such as {@code 10s}, or {@code R5/PT10S} for five calls, or an empty string for a single call
     */
    String period() default "";

    /**
     * The time at which a repeating timer expires.
     *
     * @return a duration from the first call, or a point in time, or an empty string for no expiry
     */
    String ttl() default "";
}
