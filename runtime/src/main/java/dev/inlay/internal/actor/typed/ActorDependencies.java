package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorMethodException;
import dev.inlay.actor.FailureStatus;
import java.lang.reflect.Parameter;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Provides what the objects of actors need besides their state. Thread-safe. */
@FunctionalInterface
public interface ActorDependencies {

    /** For actors that need nothing. */
    ActorDependencies NONE = parameter -> {
        throw new IllegalArgumentException("there is no value for the parameter " + parameter);
    };

    /** The value for a parameter of a constructor; null if the parameter is optional and there is none. */
    @Nullable Object resolve(Parameter parameter);

    /** Completes a new object. Returns it, or a proxy of the same class. */
    default Object initialize(Object actor) {
        return actor;
    }

    /** Releases an object that {@link #initialize} has returned. */
    default void destroy(Object actor) {}

    /**
     * Surrounds the call of a method, to prepare the Reactor context from which it gets the thread-bound values of its caller.
     *
     * @param isReactive whether the method can read that context itself
     */
    default Mono<Object> intercept(Mono<Object> call, boolean isReactive) {
        return call;
    }

    /** The HTTP status that an exception of an actor declares; null for none. */
    default @Nullable FailureStatus status(Throwable failure) {
        return failure instanceof ActorMethodException nested ? nested.status() : null;
    }
}
