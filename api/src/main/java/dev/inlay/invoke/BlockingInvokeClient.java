package dev.inlay.invoke;

import dev.inlay.codec.TypeRef;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client that sends HTTP requests to other applications by their app ids, for Spring MVC and other code that
 * may block.
 *
 * <p>Inject it, or call {@link InvokeClient#blocking()}. The documentation of {@link InvokeClient} describes retries, and the
 * errors that any request can have. In WebFlux code, use that client instead: this one throws an
 * {@link IllegalStateException} on an event loop thread. The client is thread-safe.
 */
public interface BlockingInvokeClient {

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
     * @return the response body, or {@code null} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    <T> @Nullable T invoke(String verb, String appId, String path, @Nullable Object body, TypeRef<T> type);

    /**
     * Sends a {@code GET} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or {@code null} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> @Nullable T get(String appId, String path, Class<T> type) {
        return invoke("GET", appId, path, null, TypeRef.of(type));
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
     * @return the response body, or {@code null} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> @Nullable T post(String appId, String path, @Nullable Object body, Class<T> type) {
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
     * @return the response body, or {@code null} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> @Nullable T put(String appId, String path, @Nullable Object body, Class<T> type) {
        return invoke("PUT", appId, path, body, TypeRef.of(type));
    }

    /**
     * Sends a {@code DELETE} request, and converts the response body.
     *
     * @param <T> the type of the response body
     * @param appId the app id (the name) of the application to call
     * @param path the URL-encoded path, optionally with a query, such as {@code /orders/42?full=true}
     * @param type the type to which the response body is converted, or {@code Void} to ignore the body
     * @return the response body, or {@code null} if there is none
     * @throws InvokeException if the application responds with a status other than 2xx
     */
    default <T> @Nullable T delete(String appId, String path, Class<T> type) {
        return invoke("DELETE", appId, path, null, TypeRef.of(type));
    }
}
