package dev.inlay.invoke;

import dev.inlay.codec.TypeRef;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A reactive client that sends HTTP requests to other applications by their app ids. The app id of a Spring application
 * is by default its {@code spring.application.name}. Inlay finds a running instance of that application.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 * If the calls are known at compile time, an HTTP interface with {@code @InvokeExchange} is more convenient.
 *
 * <p>Without a resiliency policy, a request is retried only if it has certainly not arrived, or if the connection broke
 * and its HTTP method is idempotent.
 *
 * <p>A method sends its request when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. Any request can also fail with one of these exceptions:
 *
 * <ul>
 *   <li>{@link dev.inlay.peer.PeerException}, or another {@link dev.inlay.error.InlayException} with
 *       {@link dev.inlay.error.InvokeError#FAILED}, if no instance is found or none responds;
 *   <li>{@link UncertainCallException} if the request has failed, but one of its attempts may have been executed;
 *   <li>{@link dev.inlay.codec.CodecException} if a body cannot be converted to or from JSON.
 * </ul>
 *
 * <p>The client is thread-safe.
 */
public interface InvokeClient {

    /**
     * Sends a request with full control over its headers, and returns the response without converting it. Bodies are
     * streamed in both directions. Unlike the other methods, this one does not treat an error status as a failure.
     *
     * @param request the request, which names the application
     * @return the response, whose body must be subscribed to exactly once
     */
    Mono<InvokeResponse> exchange(InvokeRequest request);

    /**
     * Sends a request with any supported HTTP method, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param verb the HTTP method: {@code GET}, {@code HEAD}, {@code POST}, {@code PUT}, {@code PATCH}, {@code DELETE},
     *     {@code OPTIONS} or {@code TRACE}
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param body the request body: a {@code byte[]} is sent unchanged, a string as plain text, {@code null} as no
     *     body, and any other value as JSON
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or an empty {@code Mono} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    <T> Mono<T> invoke(String verb, String appId, String path, @Nullable Object body, TypeRef<T> type);

    /**
     * Sends a {@code GET} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or an empty {@code Mono} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> Mono<T> get(String appId, String path, Class<T> type) {
        return invoke("GET", appId, path, null, TypeRef.of(type));
    }

    /**
     * Sends a {@code GET} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or an empty {@code Mono} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> Mono<T> get(String appId, String path, TypeRef<T> type) {
        return invoke("GET", appId, path, null, type);
    }

    /**
     * Sends a {@code POST} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param body the request body: a {@code byte[]} is sent unchanged, a string as plain text, {@code null} as no
     *     body, and any other value as JSON
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or an empty {@code Mono} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> Mono<T> post(String appId, String path, @Nullable Object body, Class<T> type) {
        return invoke("POST", appId, path, body, TypeRef.of(type));
    }

    /**
     * Sends a {@code PUT} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param body the request body: a {@code byte[]} is sent unchanged, a string as plain text, {@code null} as no
     *     body, and any other value as JSON
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or an empty {@code Mono} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> Mono<T> put(String appId, String path, @Nullable Object body, Class<T> type) {
        return invoke("PUT", appId, path, body, TypeRef.of(type));
    }

    /**
     * Sends a {@code PATCH} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param body the request body: a {@code byte[]} is sent unchanged, a string as plain text, {@code null} as no
     *     body, and any other value as JSON
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or an empty {@code Mono} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> Mono<T> patch(String appId, String path, @Nullable Object body, Class<T> type) {
        return invoke("PATCH", appId, path, body, TypeRef.of(type));
    }

    /**
     * Sends a {@code DELETE} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or an empty {@code Mono} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> Mono<T> delete(String appId, String path, Class<T> type) {
        return invoke("DELETE", appId, path, null, TypeRef.of(type));
    }

    /** {@return a client whose methods block until they have their result} */
    BlockingInvokeClient blocking();
}
