package dev.inlay.actor;

import dev.inlay.codec.TypeRef;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Calls actors by their ids, wherever they are, whether they are {@link Actor} classes or written with one of Dapr's SDKs.
 *
 * <p>Arguments and results are sent as JSON, {@code byte[]} as it is. Several arguments are sent as a JSON list. Calls fail with
 * {@link ActorMethodException} if the method fails, and otherwise with another {@link dev.inlay.error.InlayException}.
 *
 * <p>Thread-safe. Requests are sent on subscription.
 */
public interface ActorClient {

    /** The header, or the metadata of a gRPC request, that does for a call of Dapr's API what {@link #ofApplication} does. */
    String APP_ID_HEADER = "inlay-actor-app-id";

    /**
     * An object that calls an actor. Each method of the interface calls the method with the same name. It may return a
     * {@code Mono}, a {@code Flux} for a list, or a plain value; then it blocks, and must not be called on an event loop.
     *
     * @param type an interface; its {@link Actor} annotation names the actor type, by default it is the name of the interface
     * @param id the id of the actor
     * @throws IllegalArgumentException if it is not an interface, or has two methods with the same name
     */
    <T> T proxy(Class<T> type, String id);

    /**
     * An object that calls an actor of any type.
     *
     * @param type an interface, as for {@link #proxy(Class, String)}
     */
    <T> T proxy(Class<T> type, ActorKey actor);

    /**
     * Calls a method of an actor.
     *
     * @param argument null to call it without argument
     * @param type the type of the result; {@code Void} to ignore it
     * @return the result; empty if the method returns none
     */
    <T> Mono<T> invoke(ActorKey actor, String method, @Nullable Object argument, TypeRef<T> type);

    /**
     * Calls a method of an actor.
     *
     * @param argument null to call it without argument
     * @param type the type of the result; {@code Void} to ignore it
     * @return the result; empty if the method returns none
     */
    default <T> Mono<T> invoke(ActorKey actor, String method, @Nullable Object argument, Class<T> type) {
        return invoke(actor, method, argument, TypeRef.of(type));
    }

    /**
     * A client that calls only the actors of one application, for an actor type that several applications of a cluster have. Without
     * it, a caller reaches the actors of its own application, or else those of the only application that hosts the type.
     *
     * <p>A placement service spreads a type over the hosts of all applications. There, a call of this client fails if its actor is placed
     * in another application.
     *
     * @throws IllegalArgumentException if the app id is empty
     */
    default ActorClient ofApplication(String appId) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot choose an application");
    }

    /** The blocking variant of this client. */
    BlockingActorClient blocking();
}
