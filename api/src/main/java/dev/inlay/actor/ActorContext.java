package dev.inlay.actor;

import dev.inlay.job.JobClient;
import dev.inlay.pubsub.PublishClient;
import org.jspecify.annotations.Nullable;

/**
 * Gives an {@link Actor @Actor} its id, and lets it manage its reminders and timers, publish events and schedule jobs.
 * The actor gets the context as a constructor parameter.
 *
 * <p>Changes of reminders and timers are applied when the call ends, and are discarded if the method throws an
 * exception. Changes of reminders are saved with the state, and are retried until the scheduler has accepted them; see
 * {@link Actor#transactionalReminders}.
 *
 * <p>Changes are possible only during a call, and not in {@link ReadOnly @ReadOnly} methods. The context is not
 * thread-safe.
 */
public interface ActorContext {

    /** {@return the type and the id of this actor} */
    ActorKey key();

    /** {@return the id of this actor} */
    default String id() {
        return key().id();
    }

    /**
     * Creates a reminder without data, or replaces the reminder that has this name. A reminder survives deactivations
     * and restarts.
     *
     * @param name the name of a {@link Reminder @Reminder} method of this actor
     * @param schedule the times at which the method is called
     * @throws IllegalArgumentException if the actor has no such method, or the schedule is invalid
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    default void createReminder(String name, Schedule schedule) {
        createReminder(name, schedule, null);
    }

    /**
     * Creates a reminder with data, or replaces the reminder that has this name. A reminder survives deactivations and
     * restarts.
     *
     * @param name the name of a {@link Reminder @Reminder} method of this actor
     * @param schedule the times at which the method is called
     * @param data the argument for the method, which is converted to JSON, or {@code null} for none
     * @throws IllegalArgumentException if the actor has no such method, or the schedule is invalid
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    void createReminder(String name, Schedule schedule, @Nullable Object data);

    /**
     * Deletes a reminder. The call has no effect if the reminder does not exist.
     *
     * @param name the name of the reminder
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    void deleteReminder(String name);

    /**
     * Creates a timer without data, or replaces the timer that has this name. A timer ends when the actor is
     * deactivated.
     *
     * @param name the name of a {@link Timer @Timer} method of this actor
     * @param schedule the times at which the method is called
     * @throws IllegalArgumentException if the actor has no such method, or the schedule is invalid
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    default void createTimer(String name, Schedule schedule) {
        createTimer(name, schedule, null);
    }

    /**
     * Creates a timer with data, or replaces the timer that has this name. A timer ends when the actor is deactivated.
     *
     * @param name the name of a {@link Timer @Timer} method of this actor
     * @param schedule the times at which the method is called
     * @param data the argument for the method, which is converted to JSON, or {@code null} for none
     * @throws IllegalArgumentException if the actor has no such method, or the schedule is invalid
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    void createTimer(String name, Schedule schedule, @Nullable Object data);

    /**
     * Deletes a timer. The call has no effect if the timer does not exist.
     *
     * @param name the name of the timer
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    void deleteTimer(String name);

    /**
     * Returns a client whose events are committed atomically with the actor's state. The events are saved in the same
     * transaction as the state, and are then published at least once and in order. If the method throws an exception,
     * they are not published. The {@code PublishClient} bean does the same in a method of an actor, but only on the thread
     * of that method or in the publisher that it returns.
     *
     * <p>A {@code publish} call must complete before the method of the actor does. It fails if the events and jobs of
     * the call exceed 1 MiB.
     *
     * @return the client, which the actor can keep in a field
     */
    default PublishClient publishClient() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement publishClient");
    }

    /**
     * Returns a client whose changes of jobs are committed atomically with the actor's state, as the events of
     * {@link #publishClient} are.
     *
     * @return the client, which the actor can keep in a field
     */
    default JobClient jobClient() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement jobClient");
    }
}
