package dev.inlay.actor;

import dev.inlay.codec.TypeRef;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A client that calls actors by their ids, in whichever instance or application they run. The starter auto-configures a
 * bean of this type.
 *
 * <p>Most code uses a typed {@link #proxy(Class, String)}, whose methods can be blocking or reactive. Use
 * {@code invoke} if the method is known only at run time. The actors can be {@link Actor @Actor} classes, or be written
 * in another language with one of Dapr's SDKs.
 *
 * <p>Arguments and results are sent as JSON, and a {@code byte[]} is sent unchanged. Several arguments are sent as a
 * JSON array. A reactive method sends its request when its result is subscribed to, and signals exceptions as the error
 * of that result.
 *
 * <p>If the method of the actor throws an exception, the call fails with an {@link ActorMethodException}. Other
 * failures are an {@link dev.inlay.error.InlayException}, most often with one of these codes:
 *
 * <ul>
 *   <li>{@link dev.inlay.error.ActorError#NO_ADDRESS} if no running instance hosts the actor type;
 *   <li>{@link dev.inlay.error.ActorError#TYPE_AMBIGUOUS} if several other applications host the type; see
 *       {@link #ofApplication};
 *   <li>{@link dev.inlay.error.ActorError#CALL_CYCLE} if the call comes back to an actor that is not reentrant;
 *   <li>{@link dev.inlay.error.ActorError#CALL_TIMEOUT} if the call exceeds the {@link Actor#callTimeout};
 *   <li>{@link dev.inlay.error.ActorError#OVERLOADED} if the waiting calls or the active actors have reached their
 *       memory limit;
 *   <li>{@link dev.inlay.error.ActorError#INVOKE} if the instance of the actor cannot be reached.
 * </ul>
 *
 * <p>After a timeout or a broken connection, the method may have been executed, so make calls that you retry
 * idempotent. The client is thread-safe.
 */
public interface ActorClient {

    /**
     * The name of the HTTP header or gRPC metadata with which a caller of the runtime's HTTP or gRPC API chooses an
     * application, as {@link #ofApplication} does in Java.
     */
    String APP_ID_HEADER = "inlay-actor-app-id";

    /**
     * Creates a proxy whose methods call the methods with the same names of one actor. Creating the proxy sends no
     * request.
     *
     * <p>A method of the interface can return a {@code Mono}, a {@code Flux} for a list, a {@code CompletableFuture},
     * or a plain value. A method that returns a plain value blocks, and must not be called on an event loop thread.
     *
     * @param <T> the type of the interface
     * @param type the interface. Its {@link Actor @Actor} annotation names the actor type; without the annotation, the
     *     name of the interface is used
     * @param id the id of the actor
     * @return the proxy
     * @throws IllegalArgumentException if the type is not an interface, or has two methods with the same name
     */
    <T> T proxy(Class<T> type, String id);

    /**
     * Creates a proxy for an actor whose type is chosen at run time. The proxy works like that of
     * {@link #proxy(Class, String)}.
     *
     * @param <T> the type of the interface
     * @param type the interface that describes the methods of the actor
     * @param actor the type and the id of the actor
     * @return the proxy
     * @throws IllegalArgumentException if the type is not an interface, or has two methods with the same name
     */
    <T> T proxy(Class<T> type, ActorKey actor);

    /**
     * Calls a method of an actor by its name.
     *
     * @param <T> the type of the result
     * @param actor the type and the id of the actor
     * @param method the name of the method
     * @param argument the argument, or {@code null} to call the method without one
     * @param type the type to which the result is converted, or {@code Void} to ignore the result
     * @return the result, or an empty {@code Mono} if the method returns none
     * @throws ActorMethodException if the method of the actor throws an exception
     * @throws dev.inlay.codec.CodecException if the argument cannot be converted to JSON, or the result cannot be
     *     converted to the type
     */
    <T> Mono<T> invoke(ActorKey actor, String method, @Nullable Object argument, TypeRef<T> type);

    /**
     * Calls a method of an actor by its name.
     *
     * @param <T> the type of the result
     * @param actor the type and the id of the actor
     * @param method the name of the method
     * @param argument the argument, or {@code null} to call the method without one
     * @param type the type to which the result is converted, or {@code Void} to ignore the result
     * @return the result, or an empty {@code Mono} if the method returns none
     * @throws ActorMethodException if the method of the actor throws an exception
     * @throws dev.inlay.codec.CodecException if the argument cannot be converted to JSON, or the result cannot be
     *     converted to the type
     */
    default <T> Mono<T> invoke(ActorKey actor, String method, @Nullable Object argument, Class<T> type) {
        return invoke(actor, method, argument, TypeRef.of(type));
    }

    /**
     * Returns a client that calls only the actors of one application. It is needed if several applications of a cluster
     * host an actor type with the same name. Without it, a caller reaches the actors of its own application, or else
     * those of the only application that hosts the type.
     *
     * <p>The placement service of the control plane spreads an actor type over the instances of all applications that
     * host it. With that service, a call of the returned client fails if its actor is placed in another application.
     *
     * @param appId the app id (the name) of the application
     * @return a client for the actors of that application
     * @throws IllegalArgumentException if the app id is blank
     */
    default ActorClient ofApplication(String appId) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot choose an application");
    }

    /** {@return a client whose methods block until they have their result} */
    BlockingActorClient blocking();
}
