package dev.inlay.actor;

import dev.inlay.codec.TypeRef;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client that calls a method of an actor by its name, for Spring MVC and other code that may block.
 *
 * <p>Inject it, or call {@link ActorClient#blocking()}. For typed blocking calls, use {@link ActorClient#proxy(Class, String)}
 * with an interface whose methods return plain values. The documentation of {@link ActorClient} describes the errors
 * that any call can have. This client throws an {@link IllegalStateException} on an event loop thread. It is
 * thread-safe.
 */
public interface BlockingActorClient {

    /**
     * Calls a method of an actor by its name.
     *
     * @param <T> the type of the result
     * @param actor the type and the id of the actor
     * @param method the name of the method
     * @param argument the argument, or {@code null} to call the method without one
     * @param type the type to which the result is converted, or {@code Void} to ignore the result
     * @return the result, or {@code null} if the method returns none
     * @throws ActorMethodException if the method of the actor throws an exception
     * @throws dev.inlay.codec.CodecException if the argument cannot be converted to JSON, or the result cannot be
     *     converted to the type
     */
    <T> @Nullable T invoke(ActorKey actor, String method, @Nullable Object argument, TypeRef<T> type);

    /**
     * Calls a method of an actor by its name.
     *
     * @param <T> the type of the result
     * @param actor the type and the id of the actor
     * @param method the name of the method
     * @param argument the argument, or {@code null} to call the method without one
     * @param type the type to which the result is converted, or {@code Void} to ignore the result
     * @return the result, or {@code null} if the method returns none
     * @throws ActorMethodException if the method of the actor throws an exception
     * @throws dev.inlay.codec.CodecException if the argument cannot be converted to JSON, or the result cannot be
     *     converted to the type
     */
    default <T> @Nullable T invoke(ActorKey actor, String method, @Nullable Object argument, Class<T> type) {
        return invoke(actor, method, argument, TypeRef.of(type));
    }
}
