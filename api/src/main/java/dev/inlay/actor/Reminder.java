package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of an {@link Actor @Actor} that is called when a reminder is due. A reminder is a durable schedule
 * of one actor: it survives restarts, and activates the actor if necessary. For work that matters only while the actor
 * is active, use a {@link Timer @Timer}.
 *
 * <p>If the annotation has a {@link #dueTime} or a {@link #period}, the reminder is managed automatically. It is
 * created when the actor saves its first value, and deleted when the actor deletes its last value. An actor class
 * without {@link ActorState} gets the reminder with its first call. If the annotation has no time, the actor creates
 * the reminder with {@code createReminder} of its {@link ActorContext}.
 *
 * <p>If a later version edits the times, the calls that are still to come follow the edit from the next activation of
 * the actor. A call that has been made is not made again, even if the annotation is removed and added again.
 *
 * <p>The method may have one parameter for the data of the reminder. If the method throws an exception, it is retried
 * every ten seconds until it succeeds. It can also be called twice for one due time if an instance fails, so it must be
 * idempotent.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Reminder {

    /**
     * The name of the reminder, by which the {@link ActorContext} creates and deletes it.
     *
     * @return the name, or an empty string for the name of the method
     */
    String name() default "";

    /**
     * The names that the reminder had in earlier versions of the class. Reminders that are stored under these names
     * call this method, and one that has fired under a former name does not fire again. Keep the names as long as
     * actors of those versions exist.
     *
     * @return the former names, or none
     */
    String[] formerNames() default {};

    /**
     * The time of the first call.
     *
     * @return a delay such as {@code 30m} or {@code PT30M}, or a point in time in the format of RFC 3339
     */
    String dueTime() default "";

    /**
     * The interval between two calls.
     *
     * @return a duration such as {@code 1h}, or {@code R5/PT1H} for five calls, or an empty string for a single call
     */
    String period() default "";

    /**
     * The time at which a repeating reminder expires. This attribute requires a {@link #period}.
     *
     * @return a duration from the first call, or a point in time, or an empty string for no expiry
     */
    String ttl() default "";
}
