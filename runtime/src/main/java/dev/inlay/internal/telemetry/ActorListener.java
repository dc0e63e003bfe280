package dev.inlay.internal.telemetry;

/**
 * Is notified of what happens to the actors that are active in this instance. Called on event loops, so it must not block.
 * Thread-safe.
 */
public interface ActorListener {

    /** A no-op listener. */
    ActorListener NONE = new ActorListener() {};

    /**
     * The number of calls that wait for other calls of the same actor has changed.
     *
     * @param change 1 or -1
     */
    default void waitingCallsChanged(String actorType, int change) {}

    /**
     * The number of turns that are stuck has changed.
     *
     * @param change 1 or -1
     */
    default void stuckTurnsChanged(String actorType, int change) {}

    /**
     * The number of timers has changed.
     *
     * @param change 1 or -1
     */
    default void timersChanged(String actorType, int change) {}

    /** A timer was due. */
    default void timerDelivered(String actorType, boolean isSuccess) {}

    /** A reminder was due. It may have been delivered to another instance. */
    default void reminderDelivered(String actorType, boolean isSuccess) {}

    /** An actor is deactivated, because it belongs to another instance now. */
    default void actorMoved(String actorType) {}

    /** An actor was deactivated. */
    default void actorDeactivated(String actorType, boolean isSuccess) {}
}
