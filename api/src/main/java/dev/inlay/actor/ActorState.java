package dev.inlay.actor;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A durable value that belongs to one actor. An {@link Actor @Actor} gets it as a constructor parameter. An actor can
 * inject several values: one may use the default key, and the others need a {@link StateKey @StateKey}.
 *
 * <p>The value is read from the state store when the actor is activated, and is then kept in memory. The changes of a
 * call are saved in one transaction when the call ends, and are discarded if the method throws an exception. If they
 * cannot be saved, the call fails. A mutable value that is changed in place, without {@link #set}, is saved as well.
 *
 * <p>The value can be changed only during a call, and not in {@link ReadOnly @ReadOnly} methods. This object is not
 * thread-safe.
 *
 * @param <T> the type of the value, which is stored as JSON
 */
public interface ActorState<T> {

    /**
     * Creates a value that needs neither an actor nor a store, for unit tests of actor classes.
     *
     * @param <T> the type of the value
     * @return a new state without a value
     */
    static <T> ActorState<T> inMemory() {
        return new InMemoryActorState<>();
    }

    /**
     * Returns the current value from memory, including the changes of the current call.
     *
     * @return the value, or an empty {@code Optional} if there is none
     */
    Optional<T> get();

    /**
     * Replaces the value. The new value is saved when the call ends.
     *
     * @param value the new value
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    void set(T value);

    /**
     * Replaces the value by the result of a function. The new value is saved when the call ends.
     *
     * @param initial the value that the function gets if there is no current value
     * @param change a function that computes the new value from the current one
     * @return the new value
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    default T update(T initial, UnaryOperator<T> change) {
        T changed = change.apply(get().orElse(initial));
        set(changed);
        return changed;
    }

    /**
     * Deletes the value. The deletion is saved when the call ends.
     *
     * @throws IllegalStateException if no call is in progress, or in a {@link ReadOnly @ReadOnly} method
     */
    void delete();
}
